import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.DFSClient;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.apache.hadoop.hdfs.protocol.LocatedBlock;
import org.apache.hadoop.hdfs.security.token.block.BlockTokenIdentifier;
import org.apache.hadoop.security.UserGroupInformation;
import org.apache.hadoop.security.token.Token;

/**
 * `KerberosClient MODE URI`: for each path on its input, writes a file that repeats the path, and prints `ok` or the
 * error. The mode `default` leaves the login to Hadoop, which takes the ticket cache or a token file. The modes
 * `block-token` and `wrong-block-token` only authenticate to a DataNode that stores the file.
 */
public class KerberosClient {
  public static void main(String[] args) throws Exception {
    String mode = args[0];
    Configuration conf = new HdfsConfiguration();
    if (mode.equals("simple")) conf.set("hadoop.security.authentication", "simple");
    if (mode.equals("no-sasl")) conf.unset("dfs.data.transfer.protection");
    UserGroupInformation.setConfiguration(conf);
    if (mode.equals("keytab")) {
      UserGroupInformation.loginUserFromKeytab(System.getenv("HALAB_PRINCIPAL"), System.getenv("HALAB_KEYTAB"));
    }
    FileSystem fs = FileSystem.get(URI.create(args[1] + "/"), conf);
    BufferedReader paths = new BufferedReader(new InputStreamReader(System.in));
    for (String path; (path = paths.readLine()) != null; ) {
      try {
        if (mode.endsWith("block-token")) shakeHands(((DistributedFileSystem) fs).getClient(), path, mode.startsWith("wrong"));
        else write(fs, path);
        System.out.println("ok");
      } catch (IOException error) {
        System.out.println(error.toString().replace('\n', ' '));
      }
    }
    System.exit(0);
  }

  private static void write(FileSystem fs, String path) throws IOException {
    try (OutputStream out = fs.create(new Path(path), false)) {
      out.write(path.repeat(10_000).getBytes());
    }
  }

  private static void shakeHands(DFSClient client, String path, boolean isWrong) throws IOException {
    LocatedBlock block = client.getLocatedBlocks(path, 0).get(0);
    Token<BlockTokenIdentifier> token = block.getBlockToken();
    if (isWrong) token.getPassword()[0] ^= 1;
    DatanodeInfo node = block.getLocations()[0];
    try (Socket socket = new Socket(node.getIpAddr(), node.getXferPort())) {
      client.getSaslDataTransferClient()
          .socketSend(socket, socket.getOutputStream(), socket.getInputStream(), client, token, node);
    }
  }
}
