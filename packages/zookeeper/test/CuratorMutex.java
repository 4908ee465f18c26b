import java.util.Scanner;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;

/** Runs each line of standard input (try, acquire or release) on a mutex, and prints whether the mutex is held. */
public class CuratorMutex {
  public static void main(String[] args) throws Exception {
    try (var client = CuratorFrameworkFactory.newClient(args[0], new RetryOneTime(100))) {
      client.start();
      var mutex = new InterProcessMutex(client, args[1]);
      for (var input = new Scanner(System.in); input.hasNextLine(); ) {
        var command = input.nextLine();
        if (command.equals("release")) mutex.release();
        else mutex.acquire(command.equals("try") ? 0 : 60, TimeUnit.SECONDS);
        System.out.println(mutex.isAcquiredInThisProcess() ? "held" : "not held");
      }
    }
  }
}
