import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/** Reads lines with an older and a newer schema, separated by a tab. Prints the backward and the forward verdict. */
public class Verdicts {
  public static void main(String[] arguments) {
    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach(line -> {
      String[] texts = line.split("\t");
      Schema older = new Schema.Parser().parse(texts[0]);
      Schema newer = new Schema.Parser().parse(texts[1]);
      System.out.println(reads(newer, older) + " " + reads(older, newer));
    });
  }

  private static boolean reads(Schema reader, Schema writer) {
    return SchemaCompatibility.checkReaderWriterCompatibility(reader, writer).getType()
        == SchemaCompatibility.SchemaCompatibilityType.COMPATIBLE;
  }
}
