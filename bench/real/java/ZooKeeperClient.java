import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.ZKClientConfig;

/** ZooKeeper's own client, with a new session for each request. Arguments begin with the servers and a timeout in ms. */
class ZooKeeperClient {
  public static void main(String[] ca) {
    Requests.serve((command, args) -> {
      var config = new ZKClientConfig();
      config.setProperty("zookeeper.client.secure", "true");
      config.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
      config.setProperty("zookeeper.ssl.trustStore.location", ca[0]);
      config.setProperty("zookeeper.request.timeout", args[1]);
      var connected = new CompletableFuture<Object>();
      try (var client = new ZooKeeperAdmin(args[0], 30_000, connected::complete, config)) {
        connected.get(Long.parseLong(args[1]), TimeUnit.MILLISECONDS);
        client.addAuthInfo("digest", "super:super".getBytes());
        switch (command) {
          case "write" -> client.setData("/", args[2].getBytes(), -1);
          case "add" -> client.reconfigure(args[2], null, null, -1, null);
          case "remove" -> client.reconfigure(null, args[2], null, -1, null);
          default -> throw new IllegalArgumentException(command);
        }
      }
    });
  }
}
