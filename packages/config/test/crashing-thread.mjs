/** The lock thread, with an uncaught error on request. The error's message stands for one with a password. */
import "@holdfast/config/thread";

const requests = new BroadcastChannel("holdfast-test-crash");
requests.onmessage = () => {
  throw new RangeError("hunter2");
};
requests.unref();
