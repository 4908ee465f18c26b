import java.util.HashSet;
import java.util.Set;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

class Main {
  /** The arguments are those of the usual server command: its main class and the configuration file. */
  public static void main(String[] args) throws Exception {
    new DivergingServer().run(args[1]);
  }
}

/**
 * An ensemble member that, as a follower, adds a dead holder's node to every lock under /holdfast whose name starts
 * with "stale". Only its own copy of the data changes, as after a faulty resynchronization.
 */
class DivergingServer extends QuorumPeerMain {
  private final Set<String> changed = new HashSet<>();

  void run(String config) throws Exception {
    Thread thread = new Thread(this::diverge);
    thread.setDaemon(true);
    thread.start();
    initializeAndRun(new String[] {config});
  }

  private void diverge() {
    while (true) {
      try {
        Thread.sleep(20);
        if (quorumPeer.follower == null) continue;
        DataTree tree = quorumPeer.getActiveServer().getZKDatabase().getDataTree();
        for (String name : tree.getChildren("/holdfast", null, null)) {
          if (!name.startsWith("stale") || !changed.add(name)) continue;
          String path = "/holdfast/" + name + "/_c_dead-lock-0000000000";
          tree.createNode(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, 1, 0, 1, 1);
        }
      } catch (Exception notReady) {
        // The server is starting, or /holdfast does not exist yet.
      }
    }
  }
}
