import java.util.*;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.zookeeper.ZooKeeper;

/** Clients that stay connected, as those of an application do. Arguments are the servers and a timeout in ms. */
class Writers {
  static final String TOPIC = "orders";
  static final int PARTITIONS = 3;
  static Producer<String, String> producer;
  static ZooKeeper session;

  public static void main(String[] none) {
    Requests.serve((command, args) -> {
      switch (command) {
        case "kafka" -> produce(args[0], Long.parseLong(args[1]));
        case "zookeeper" -> setData(args[0], args[1]);
        default -> throw new IllegalArgumentException(command);
      }
    });
  }

  /** Writes to every partition, each of which needs two replicas. */
  static void produce(String servers, long timeoutMs) throws Exception {
    if (producer == null) {
      var config = Map.<String, Object>of("bootstrap.servers", servers, "acks", "all");
      try (var admin = Admin.create(config)) {
        var topic = new NewTopic(TOPIC, PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2"));
        if (!admin.listTopics().names().get().contains(TOPIC)) admin.createTopics(List.of(topic)).all().get();
      }
      producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }
    for (int i = 0; i < PARTITIONS; i++)
      producer.send(new ProducerRecord<>(TOPIC, i, "key", "value")).get(timeoutMs, TimeUnit.MILLISECONDS);
  }

  static void setData(String servers, String timeoutMs) throws Exception {
    System.setProperty("zookeeper.request.timeout", timeoutMs);
    if (session == null || !session.getState().isAlive()) session = new ZooKeeper(servers, 30_000, event -> {});
    session.setData("/", new byte[1], -1);
  }
}
