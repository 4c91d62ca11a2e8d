import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * Load by Apache's own client: CONNECT OPERATION SESSIONS OUTSTANDING WARM-UP SECONDS [COUNT]. Operations: set, create,
 * get and mix, nine reads to a write. For WARM-UP seconds nothing is timed: this JVM is busy compiling itself. COUNT
 * ends it after so many operations. Prints one line of JSON; `all` counts those of the warm-up, too.
 * With -Dsamples=FILE it also writes two ints for each timed operation: its end in milliseconds after `beginWallMs`,
 * and its latency in microseconds.
 */
public final class Load {
  static final byte[] VALUE = new byte[100];
  /** A place for each microsecond up to 20 ms, and for each 20 microseconds up to 20 s. */
  static final int[] FINE = new int[20_000];
  static final int[] COARSE = new int[1_000_000];
  static final int[] BY_SECOND = new int[100_000];
  static final ByteBuffer SAMPLES = ByteBuffer.allocateDirect(System.getProperty("samples") == null ? 0 : 1 << 26);
  static long begin;
  static long beginWallMs;
  static long all;
  static long done;
  static long errors;

  public static void main(String[] args) throws Exception {
    String[] servers = args[0].split(",");
    int sessions = Integer.parseInt(args[2]);
    int outstanding = Integer.parseInt(args[3]);
    long warmUp = Long.parseLong(args[4]);
    long seconds = Long.parseLong(args[5]);
    AtomicLong left = new AtomicLong(args.length > 6 ? Long.parseLong(args[6]) : Long.MAX_VALUE);
    Arrays.fill(VALUE, (byte) 'v');

    ZooKeeper[] clients = new ZooKeeper[sessions];
    String root = "/load-" + System.nanoTime() + "-";
    for (int i = 0; i < sessions; i++) {
      clients[i] = new ZooKeeper(servers[i % servers.length], 60_000, event -> { });
      clients[i].create(root + i, VALUE, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    begin = System.nanoTime() + warmUp * 1_000_000_000L;
    beginWallMs = System.currentTimeMillis() + warmUp * 1000;
    long end = begin + seconds * 1_000_000_000L;
    Thread[] threads = new Thread[sessions];
    for (int i = 0; i < sessions; i++) {
      ZooKeeper client = clients[i];
      String path = root + i;
      threads[i] = new Thread(() -> {
        Semaphore free = new Semaphore(outstanding);
        for (long n = 0; System.nanoTime() < end && left.getAndDecrement() > 0; n++) {
          free.acquireUninterruptibly();
          ask(client, args[1], path, n, free);
        }
        free.acquireUninterruptibly(outstanding);
      });
      threads[i].start();
    }
    for (Thread thread : threads) thread.join();
    report((System.nanoTime() - begin) / 1e9);
    if (SAMPLES.capacity() > 0) {
      byte[] written = new byte[SAMPLES.position()];
      SAMPLES.get(0, written);
      Files.write(Paths.get(System.getProperty("samples")), written);
    }
    System.exit(0);
  }

  static void ask(ZooKeeper client, String operation, String path, long n, Semaphore free) {
    long at = System.nanoTime();
    if (operation.equals("get") || operation.equals("mix") && n % 10 != 0)
      client.getData(path, false, (code, asked, context, data, stat) -> answered(code, at, free), null);
    else if (operation.equals("create"))
      client.create(path + "/" + n, VALUE, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT,
          (code, asked, context, name) -> answered(code, at, free), null);
    else client.setData(path, VALUE, -1, (code, asked, context, stat) -> answered(code, at, free), null);
  }

  static void answered(int code, long at, Semaphore free) {
    long now = System.nanoTime();
    long us = (now - at) / 1000;
    synchronized (Load.class) {
      if (code != Code.OK.intValue()) errors++;
      all++;
      if (now >= begin) time(us, now);
    }
    free.release();
  }

  static void time(long us, long now) {
    done++;
    if (SAMPLES.hasRemaining()) SAMPLES.putInt((int) ((now - begin) / 1_000_000)).putInt((int) us);
    if (us < FINE.length) FINE[(int) us]++;
    else COARSE[(int) Math.min(us / 20, COARSE.length - 1)]++;
    BY_SECOND[(int) ((now - begin) / 1_000_000_000L)]++;
  }

  static void report(double seconds) {
    int slowest = Arrays.stream(BY_SECOND, 0, Math.max(1, (int) seconds)).min().getAsInt();
    String form = "{`all`:%d,`errors`:%d,`seconds`:%.3f,`perSecond`:%.0f,`slowestSecond`:%d,`p50Ms`:%.2f,`p99Ms`:%.2f,"
        + "`maxMs`:%.1f,`beginWallMs`:%d}%n";
    System.out.printf(form.replace('`', '"'), all, errors, seconds, done / seconds, slowest, percentile(0.5),
        percentile(0.99), percentile(1), beginWallMs);
  }

  static double percentile(double share) {
    long left = (long) Math.ceil(done * share);
    for (int us = 0; us < FINE.length; us++) if ((left -= FINE[us]) <= 0) return us / 1e3;
    for (int at = 0; at < COARSE.length; at++) if ((left -= COARSE[at]) <= 0) return at / 50.0;
    return Double.NaN;
  }
}
