import java.time.Duration;
import java.util.*;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.resource.*;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's own clients, with new connections for each request. But for `storage`, arguments begin with the brokers. */
class KafkaClient {
  static final String TOPIC = "orders";
  static final int PARTITIONS = 3;

  public static void main(String[] ca) {
    Requests.serve((command, args) -> {
      var config = new HashMap<String, Object>(Map.of(
          "bootstrap.servers", args[0],
          "security.protocol", "SASL_SSL",
          "ssl.truststore.type", "PEM",
          "ssl.truststore.location", ca[0],
          "sasl.mechanism", "PLAIN",
          "sasl.jaas.config",
          "org.apache.kafka.common.security.plain.PlainLoginModule required username=admin password=admin;",
          "enable.metrics.push", false,
          "reconnect.backoff.ms", 500));
      switch (command) {
        case "storage" -> kafka.tools.StorageTool.execute(args, System.out);
        case "write" -> write(config, Long.parseLong(args[1]), args[2]);
        default -> administer(config, command, args);
      }
    });
  }

  /** Writes to every partition. */
  static void write(Map<String, Object> config, long timeoutMs, String value) throws Exception {
    config.putAll(Map.of("acks", "all", "enable.idempotence", false, "max.block.ms", timeoutMs));
    var end = System.currentTimeMillis() + timeoutMs;
    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    try {
      for (int i = 0; i < PARTITIONS; i++)
        producer.send(new ProducerRecord<>(TOPIC, i, "key", value))
            .get(end - System.currentTimeMillis(), TimeUnit.MILLISECONDS);
    } finally {
      producer.close(Duration.ZERO);
    }
  }

  static void administer(Map<String, Object> config, String command, String[] args) throws Exception {
    try (var admin = Admin.create(config)) {
      var done = switch (command) {
        case "topic" -> admin.createTopics(List.of(new NewTopic(args.length > 1 ? args[1] : TOPIC, PARTITIONS, (short) 3))).all();
        case "allow" -> admin.createAcls(List.of(new AclBinding(
            new ResourcePattern(ResourceType.valueOf(args[2]), args[3], PatternType.LITERAL),
            new AccessControlEntry("User:quorate", "*", AclOperation.valueOf(args[1]), AclPermissionType.ALLOW)))).all();
        case "password" -> admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
            "quorate", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), args[1]))).all();
        case "add" -> admin.addRaftVoter(Integer.parseInt(args[1]), Uuid.fromString(args[2]),
            Set.of(new RaftVoterEndpoint("CONTROLLER", args[3], 9093))).all();
        case "remove" -> admin.removeRaftVoter(Integer.parseInt(args[1]), Uuid.fromString(args[2])).all();
        case "unregister" -> admin.unregisterBroker(Integer.parseInt(args[1])).all();
        default -> throw new IllegalArgumentException(command);
      };
      done.get();
    }
  }
}
