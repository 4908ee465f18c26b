/** A lock library that never grants a lock, and causes an unhandled rejection after it is closed. */
export const subject = {
  id: "late",
  about: "deliberately faulty",
  backends: ["redis"],
  isFenced: false,
  isRenewed: false,
  open: async () => ({
    acquire: async () => ({ refused: "fail", detail: "held" }),
    close: async () => {
      setTimeout(() => void Promise.reject(new Error("too late")), 100);
    },
  }),
};
