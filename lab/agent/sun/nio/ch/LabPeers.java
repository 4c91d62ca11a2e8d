package sun.nio.ch;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;

/** LabPeers asks the relay what to do with each connection that this JVM accepts. Java cannot tell who owns it. */
final class LabPeers {
  static final String DIRECT = "direct", REFUSED = "refused";

  /** It stays open, because a new connection for each question would cost more than the one in question. */
  private static LabRelay relay;

  /** Returns DIRECT, REFUSED, or the verb of the request with which to relay the connection. */
  static synchronized String routeOf(InetSocketAddress peer, int port) {
    String request = "peer " + peer.getAddress().getHostAddress() + " " + peer.getPort() + " on=" + port;
    // The first attempt may use the connection to a relay that has been replaced.
    for (int attempt = 0; attempt < 2; attempt++)
      try {
        if (relay == null) relay = new LabRelay(request);
        else relay.send(request);
        String answer = relay.answer();
        return answer.equals(DIRECT) || answer.equals("accept") || answer.equals("screen") ? answer : REFUSED;
      } catch (IOException error) {
        if (relay != null) LabPump.closeQuietly(relay);
        relay = null;
      }
    return REFUSED;
  }

  /**
   * Ends a connection and discards what it has received, so that the daemon sees an empty one. It cannot be withheld:
   * ZooKeeper expects a connection once its selector has reported one. The kernel resets it if more data arrives.
   */
  static void refuse(FileDescriptor accepted) throws IOException {
    Net.shutdown(accepted, Net.SHUT_RDWR);
    byte[] discarded = new byte[8192];
    try {
      for (FileInputStream input = new FileInputStream(accepted); input.read(discarded) > 0; ) {}
    } catch (IOException reset) {
      // The kernel reports a reset after the last byte.
    }
  }
}
