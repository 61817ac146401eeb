import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import org.apache.avro.Conversions;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;

final GenericData model = new GenericData();
final Schema withoutFields = Schema.createRecord("R", null, null, false, List.of());

/**
 * Reads lines with a record's schema, a value as text and the codec's record in hex, separated by tabs. Prints whether that
 * record has the value in each field, whether the defaults have it, and Apache Avro's own record in hex.
 */
void main() throws IOException {
  List.of(
          new Conversions.DecimalConversion(),
          new Conversions.BigDecimalConversion(),
          new Conversions.UUIDConversion(),
          new TimeConversions.DateConversion(),
          new TimeConversions.TimeMillisConversion(),
          new TimeConversions.TimeMicrosConversion(),
          new TimeConversions.TimestampMillisConversion(),
          new TimeConversions.TimestampMicrosConversion(),
          new TimeConversions.TimestampNanosConversion(),
          new TimeConversions.LocalTimestampMillisConversion(),
          new TimeConversions.LocalTimestampMicrosConversion(),
          new TimeConversions.LocalTimestampNanosConversion())
      .forEach(model::addLogicalTypeConversion);
  for (String line = IO.readln(); line != null; line = IO.readln()) {
    String[] parts = line.split("\t");
    Schema schema = new Schema.Parser().parse(parts[0]);
    Object value = parse(schema.getField("plain").schema().getLogicalType().getName(), parts[1]);
    boolean recordHasIt = hasOnly(read(schema, schema, parts[2]), value);
    boolean defaultsHaveIt = hasOnly(read(withoutFields, schema, ""), value);
    IO.println(recordHasIt + " " + defaultsHaveIt + " " + write(schema, value));
  }
}

Object parse(String logicalType, String text) {
  return switch (logicalType.replaceAll("-(millis|micros|nanos)", "")) {
    case "timestamp" -> Instant.parse(text);
    case "local-timestamp" -> LocalDateTime.parse(text);
    case "date" -> LocalDate.parse(text);
    case "time" -> LocalTime.parse(text);
    case "uuid" -> UUID.fromString(text);
    default -> new BigDecimal(text);
  };
}

boolean hasOnly(GenericRecord record, Object value) {
  return record.getSchema().getFields().stream().allMatch(field -> value.equals(record.get(field.pos())));
}

GenericRecord read(Schema writer, Schema reader, String hex) throws IOException {
  var decoder = DecoderFactory.get().binaryDecoder(HexFormat.of().parseHex(hex), null);
  return new GenericDatumReader<GenericRecord>(writer, reader, model).read(null, decoder);
}

String write(Schema schema, Object value) throws IOException {
  var record = new GenericData.Record(schema);
  for (Schema.Field field : schema.getFields()) record.put(field.pos(), value);
  var bytes = new ByteArrayOutputStream();
  new GenericDatumWriter<GenericRecord>(schema, model).write(record, EncoderFactory.get().directBinaryEncoder(bytes, null));
  return HexFormat.of().formatHex(bytes.toByteArray());
}
