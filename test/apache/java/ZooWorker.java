import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.concurrent.Semaphore;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.admin.ZooKeeperAdmin;

/** A worker on ZooKeeper's own client. Its orders: zookeeper-clients/workers.ts. */
public class ZooWorker {
  public static void main(String[] args) throws Exception {
    Semaphore signals = new Semaphore(0);
    ZooKeeperAdmin client = new ZooKeeperAdmin(args[0], 60_000, event -> {
      if (event.getType() == EventType.NodeDataChanged) signals.release();
    });
    BufferedReader orders = new BufferedReader(new InputStreamReader(System.in));
    for (String line = orders.readLine(); line != null; line = orders.readLine()) {
      String what = line.substring(line.indexOf(' ') + 1);
      switch (line.split(" ")[0]) {
        case "own": client.create(what, null, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL); break;
        case "write": while (!written(client, what)); break;
        case "watch": client.getData("/signal", true, null); break;
        case "hear": signals.acquire(); break;
        case "add": client.reconfigure(what, null, null, -1, null); break;
        case "remove":
          try {
            client.reconfigure(null, what, null, -1, null);
          } catch (KeeperException.ConnectionLossException lost) {
            // The leader may be gone before the answer is here.
          }
      }
      System.out.println("done");
    }
  }

  static boolean written(ZooKeeperAdmin client, String path) throws Exception {
    try {
      client.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      return true;
    } catch (KeeperException.NodeExistsException byAnEarlierTry) {
      return true;
    } catch (KeeperException.ConnectionLossException lost) {
      return false;
    }
  }
}
