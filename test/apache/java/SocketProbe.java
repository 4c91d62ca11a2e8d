import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.ha.NodeFencer;
import org.apache.hadoop.hdfs.tools.NNHAServiceTarget;
import org.apache.hadoop.net.NetUtils;

/** Runs one command per line of input, and answers each with one line: its result, or the exception. */
public class SocketProbe {
  private static Socket socket;

  public static void main(String[] args) throws IOException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; )
      try {
        System.out.println(run(line.split(" ", 2)[0], line.split(" ", 2)[1]));
      } catch (Exception error) {
        System.out.println(error.toString().replace('\n', ' '));
      }
  }

  private static Object run(String command, String rest) throws Exception {
    String[] words = rest.split(" ");
    switch (command) {
      case "connect":
        if (socket != null) socket.close();
        socket = words[0].equals("nio") ? SocketChannel.open().socket() : new Socket();
        InetSocketAddress target = new InetSocketAddress(words[1], Integer.parseInt(words[2]));
        NetUtils.connect(socket, target, Integer.parseInt(words[3]));
        return "connected to " + socket.getInetAddress().getHostAddress() + ":" + socket.getPort();
      case "send":
        socket.getOutputStream().write(rest.getBytes());
        return "sent";
      case "read":
        socket.setSoTimeout(Integer.parseInt(rest));
        byte[] bytes = new byte[100];
        int count = socket.getInputStream().read(bytes);
        return count < 0 ? "end" : new String(bytes, 0, count);
      case "serve":
        ServerSocket server = words[0].equals("nio") ? ServerSocketChannel.open().socket() : new ServerSocket();
        server.bind(new InetSocketAddress(Integer.parseInt(words[1])));
        background(() -> {
          if (server.getChannel() == null) for (;;) echo(server.accept());
          // Like ZooKeeper, it fails if the selector reports a connection that accept does not return.
          Selector selector = Selector.open();
          server.getChannel().configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
          for (; ; selector.selectedKeys().clear())
            if (selector.select() > 0) echo(server.getChannel().accept().socket());
        });
        return "serving";
      case "drop":
        // As a ZooKeeper server does with a peer that has a larger id.
        try (Socket dropped = words[0].equals("nio") ? SocketChannel.open().socket() : new Socket()) {
          dropped.connect(new InetSocketAddress(words[1], Integer.parseInt(words[2])));
          dropped.getOutputStream().write("last words".getBytes());
        }
        return "dropped";
      case "resolve":
        return InetAddress.getByName(rest).getHostAddress();
      case "fence":
        Configuration conf = new Configuration();
        conf.set("dfs.nameservices", "ns");
        conf.set("dfs.ha.namenodes.ns", "nn1,nn2");
        conf.set("dfs.namenode.rpc-address.ns.nn2", "m2:9000");
        conf.set("dfs.ha.fencing.ssh.connect-timeout", "1000");
        conf.set("methods", rest);
        return NodeFencer.create(conf, "methods").fence(new NNHAServiceTarget(conf, "ns", "nn2"));
      default:
        throw new IllegalArgumentException(command);
    }
  }

  /** Sends the peer's address, then whatever it receives, and "bye" after the peer has ended. */
  private static void echo(Socket peer) {
    background(() -> {
      try (peer) {
        peer.getOutputStream().write((peer.getInetAddress().getHostAddress() + " ").getBytes());
        peer.getInputStream().transferTo(peer.getOutputStream());
        peer.getOutputStream().write(" bye".getBytes());
        return null;
      }
    });
  }

  private static void background(java.util.concurrent.Callable<Void> work) {
    Thread thread = new Thread(new java.util.concurrent.FutureTask<>(work));
    thread.setDaemon(true);
    thread.start();
  }
}
