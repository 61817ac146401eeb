import * as wkt from '@bufbuild/protobuf/wkt';

/** These descriptors belong to the library, so nothing may change them. */
export const WELL_KNOWN_FILES: ReadonlyMap<string, wkt.FileDescriptorProto> = new Map(
  Object.values(wkt).flatMap((each) => ('kind' in each && each.kind === 'file' ? [[each.proto.name, each.proto]] : [])),
);

export const CONFLUENT_META = { path: 'confluent/meta.proto', number: 1088 } as const;

/** Numbers the fields in their order. A field without a type has that of the one before it. */
function fields(list: string, first = 1): string {
  let type = '';
  return list.replace(/([^,]+ )?(\w+)(?:, |$)/g, (_, given: string | undefined, name: string) => {
    type = given ?? type;
    return `${type}${name} = ${first++};`;
  });
}

const message = (name: string, list: string, rest = '') => `message ${name} { ${fields(list)} ${rest} }`;
const values = (name: string, list: string) => `enum ${name} { ${fields(list.replaceAll(' ', ', '), 0)} }`;
const uses = (name: string) => `import "google/protobuf/${name}.proto";`;
const meta = (kind: string, name = kind.toLowerCase()) =>
  `extend google.protobuf.${kind}Options { Meta ${name}_meta = ${CONFLUENT_META.number}; }`;

const DEFINITIONS: Readonly<Record<string, string>> = {
  'google/type/calendar_period': values(
    'CalendarPeriod',
    'CALENDAR_PERIOD_UNSPECIFIED DAY WEEK FORTNIGHT MONTH QUARTER HALF YEAR',
  ),
  'google/type/color': uses('wrappers') + message('Color', 'float red, green, blue, protobuf.FloatValue alpha'),
  'google/type/date': message('Date', 'int32 year, month, day'),
  'google/type/datetime': `${uses('duration')} ${message('TimeZone', 'string id, version')}
    message DateTime { ${fields('int32 year, month, day, hours, minutes, seconds, nanos')}
    oneof time_offset { protobuf.Duration utc_offset = 8; TimeZone time_zone = 9; } }`,
  'google/type/dayofweek': values(
    'DayOfWeek',
    'DAY_OF_WEEK_UNSPECIFIED MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY',
  ),
  'google/type/decimal': message('Decimal', 'string value'),
  'google/type/expr': message('Expr', 'string expression, title, description, location'),
  'google/type/fraction': message('Fraction', 'int64 numerator, denominator'),
  'google/type/interval': uses('timestamp') + message('Interval', 'protobuf.Timestamp start_time, end_time'),
  'google/type/latlng': message('LatLng', 'double latitude, longitude'),
  'google/type/localized_text': message('LocalizedText', 'string text, language_code'),
  'google/type/money': message('Money', 'string currency_code, int64 units, int32 nanos'),
  'google/type/month': values(
    'Month',
    'MONTH_UNSPECIFIED JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER',
  ),
  'google/type/phone_number': `message PhoneNumber { ${message('ShortCode', 'string region_code, number')}
    oneof kind { string e164_number = 1; ShortCode short_code = 2; } string extension = 3; }`,
  'google/type/postal_address': message(
    'PostalAddress',
    'int32 revision, string region_code, language_code, postal_code, sorting_code, administrative_area, locality',
    fields('string sublocality, repeated string address_lines, recipients, string organization', 8),
  ),
  'google/type/quaternion': message('Quaternion', 'double x, y, z, w'),
  'google/type/timeofday': message('TimeOfDay', 'int32 hours, minutes, seconds, nanos'),
  'confluent/type/decimal': message('Decimal', 'bytes value, uint32 precision, int32 scale'),
  'confluent/types/decimal': 'import public "confluent/type/decimal.proto";',
  'confluent/type/variant': message('Variant', 'bytes metadata, value'),
  'confluent/meta': `${uses('descriptor')} ${message('Rule', 'string name, doc, expr, sql')}
    message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; repeated Rule rules = 4; }
    ${meta('File')} ${meta('Message')} ${meta('Field')} ${meta('Enum')} ${meta('EnumValue', 'enum_value')}`,
};

/** The other files that Confluent's clients import without a reference, as text. */
export const BUILT_IN_FILES: ReadonlyMap<string, string> = new Map(
  Object.entries(DEFINITIONS).map(([path, body]) => [
    `${path}.proto`,
    `syntax = "proto3"; package ${path.split('/').slice(0, -1).join('.')}; ${body}`,
  ]),
);
