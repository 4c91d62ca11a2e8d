package sun.nio.ch;

import java.io.FileDescriptor;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;

/**
 * LabSockets replaces Net's bind, connect and accept for every TCP socket of the JVM. A socket is bound to the address
 * of its lab host, and its connections pass through the lab's relay, which decides what the faults mean for them.
 */
final class LabSockets {
  static final InetAddress MACHINE = address("127.0.0.1");
  private static final InetAddress HOST = address(System.getProperty("halab.address"));
  /** The source address of a client's connection once it has passed through the relay. */
  private static final InetAddress RELAYED = address(System.getProperty("halab.relayed"));
  /** How long a client may take to pass through the relay. A refused one never arrives. */
  private static final long RELAY_LIMIT_MS = 2000;

  /** Set while a thread opens the agent's own sockets. */
  static final ThreadLocal<Boolean> IS_OWN = new ThreadLocal<>();

  static void bind(FileDescriptor fd, InetAddress address, int port) throws IOException {
    bind(Net.UNSPEC, fd, address, port);
  }

  static void bind(ProtocolFamily family, FileDescriptor fd, InetAddress address, int port) throws IOException {
    Net.bind(family, fd, IS_OWN.get() == null ? HOST : address, port);
  }

  static int connect(FileDescriptor fd, InetAddress address, int port) throws IOException {
    return connect(Net.UNSPEC, fd, new InetSocketAddress(address, port));
  }

  static int connect(ProtocolFamily family, FileDescriptor fd, SocketAddress remote) throws IOException {
    if (IS_OWN.get() != null) return Net.connect(family, fd, remote);
    InetSocketAddress target = (InetSocketAddress) remote;
    if (Net.localAddress(fd).getPort() == 0) Net.bind(family, fd, HOST, 0);
    String endpoint = target.getAddress().getHostAddress() + " " + target.getPort();
    LabRelay relay = new LabRelay("connect " + endpoint + " from=" + Net.localAddress(fd).getPort());
    LabGate gate = null;
    try {
      String answer = relay.answer();
      switch (answer) {
        case "refused":
          throw new ConnectException("Connection refused");
        case "outside":
          throw new SocketException(target + " is not a host of this lab, so the lab does not connect to it");
        case "wait":
          gate = new LabGate(fd, relay, "join " + endpoint);
          return Net.connect(family, fd, gate.address());
        default:
          return Net.connect(family, fd, LabRelay.addressIn(answer));
      }
    } finally {
      if (gate == null) relay.close();
    }
  }

  /** The relay decides whether a connection is refused, reaches the daemon directly, or passes through the relay. */
  static int accept(FileDescriptor fd, FileDescriptor accepted, InetSocketAddress[] peer) throws IOException {
    for (;;) {
      int result = Net.accept(fd, accepted, peer);
      if (result <= 0 || IS_OWN.get() != null) return result;
      int port = Net.localAddress(accepted).getPort();
      String route = LabPeers.routeOf(peer[0], port);
      if (route.equals(LabPeers.REFUSED)) LabPeers.refuse(accepted);
      if (route.equals(LabPeers.REFUSED) || route.equals(LabPeers.DIRECT)) {
        if (peer[0].getAddress().equals(RELAYED)) peer[0] = new InetSocketAddress(MACHINE, peer[0].getPort());
        return result;
      }
      FileDescriptor own = IOUtil.newFD(IOUtil.fdVal(accepted));
      IOUtil.setfdVal(accepted, -1);
      ProtocolFamily family = Net.isIPv6Available() ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET;
      SocketChannel client = new SocketChannelImpl(SelectorProvider.provider(), family, own, peer[0]);
      String request = route + " " + HOST.getHostAddress() + " " + port;
      LabPump.inBackground(() -> LabPump.relay(client.socket(), request));
      // ZooKeeper expects a connection once its selector has reported one. Any other connection also ends this wait.
      Net.poll(fd, Net.POLLIN, RELAY_LIMIT_MS);
    }
  }

  private static InetAddress address(String literal) {
    try {
      return InetAddress.getByName(literal);
    } catch (IOException error) {
      throw new IllegalArgumentException(error);
    }
  }
}
