import java.util.*;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.*;

/** Changes the voters with Apache Kafka's Admin client. Each argument after the address is a command, and prints one line. */
public class VoterChanges {
  public static void main(String[] args) throws Exception {
    try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", args[0]))) {
      for (String command : Arrays.copyOfRange(args, 1, args.length)) {
        try {
          System.out.println(run(admin, command.split(" ")));
        } catch (ExecutionException error) {
          System.out.println(error.getCause().getClass().getSimpleName() + ": " + error.getCause().getMessage());
        }
      }
    }
  }

  static String run(Admin admin, String[] words) throws Exception {
    int id = Integer.parseInt(words[1]);
    QuorumInfo before = admin.describeMetadataQuorum().quorumInfo().get();
    List<QuorumInfo.ReplicaState> replicas = new ArrayList<>(before.voters());
    replicas.addAll(before.observers());
    Uuid directory = replicas.stream().filter(one -> one.replicaId() == id).map(one -> one.replicaDirectoryId()).findFirst().orElse(Uuid.ONE_UUID);
    switch (words[0]) {
      case "add" -> admin.addRaftVoter(id, directory, Set.of(new RaftVoterEndpoint("PEER", "localhost", 9093))).all().get();
      case "remove" -> admin.removeRaftVoter(id, directory).all().get();
      case "unregister" -> admin.unregisterController(id).all().get();
      default -> throw new IllegalArgumentException(words[0]);
    }
    QuorumInfo after = admin.describeMetadataQuorum().quorumInfo().get();
    List<String> voters = new ArrayList<>();
    for (QuorumInfo.ReplicaState voter : after.voters()) {
      RaftVoterEndpoint endpoint = after.nodes().get(voter.replicaId()).endpoints().get(0);
      voters.add(voter.replicaId() + "@" + endpoint.host() + ":" + endpoint.port());
    }
    return String.join(",", voters);
  }
}
