package main

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/sr"
)

const (
	latest      = -1
	allVersions = -2
	optional    = `,{"name":"note","type":"string","default":""}`
	required    = `,{"name":"note","type":"string"}`
)

var scenarios = map[string]func(){
	"registers and looks up schemas":  lookups,
	"filters and pages lists":         lists,
	"follows references":              references,
	"checks compatibility":            compatibility,
	"deletes softly and permanently":  deletion,
	"changes modes and imports":       modes,
	"normalizes and converts schemas": forms,
	"gets the codes of errors":        invalidRequests,
}

func record(name, moreFields string) sr.Schema {
	const text = `{"type":"record","name":%q,"fields":[{"name":"id","type":"long"}%s]}`
	return sr.Schema{Schema: fmt.Sprintf(text, name, moreFields)}
}

func lookups() {
	const subject = "go/lookups ž%"
	schema := record("Lookup", "")
	schema.SchemaMetadata = &sr.SchemaMetadata{Properties: map[string]string{"team": "shop"}}
	first := must(node().CreateSchema(ctx, subject, schema))
	equal(first, sr.SubjectSchema{Subject: subject, Version: 1, ID: first.ID, GUID: first.GUID, Schema: schema})
	equal(must(node().CreateSchema(ctx, subject, schema)), first)
	equal(must(node().LookupSchema(ctx, subject, schema)), first)
	equal(must(node().SchemaByID(ctx, first.ID)), schema)
	equal(must(node().SchemaByGUID(ctx, first.GUID)).Schema, schema)
	equal(must(node().SchemaIDsByGUID(ctx, first.GUID)), []sr.ContextID{{Context: ".", ID: first.ID}})
	equal(must(node().SchemaTextByID(ctx, first.ID)), schema.Schema)
	equal(must(node().SchemaTextByVersion(ctx, subject, 1)), schema.Schema)

	second := must(node().CreateSchema(ctx, subject, record("Lookup", optional)))
	equal(second.SchemaMetadata, schema.SchemaMetadata)
	equal(must(node().SchemaByVersion(ctx, subject, latest)), second)
	equal(must(node().Schemas(ctx, subject)), []sr.SubjectSchema{first, second})
	equal(must(node().SchemaVersionsByID(ctx, second.ID)), []sr.SubjectVersion{{Subject: subject, Version: 2}})
	equal(must(node().CreateSchema(ctx, "go/same", schema)).ID, first.ID)
	equal(must(node().SubjectsByID(ctx, first.ID)), []string{subject, "go/same"})
}

func lists() {
	a1 := must(node().CreateSchema(ctx, "go-list-a", record("Listed", "")))
	a2 := must(node().CreateSchema(ctx, "go-list-a", record("Listed", optional)))
	b1 := must(node().CreateSchema(ctx, "go-list-b", sr.Schema{Type: sr.TypeJSON, Schema: `{"type":"string"}`}))
	prefix := sr.SubjectPrefix("go-list-")
	equal(must(node().Subjects(with(prefix))), []string{"go-list-a", "go-list-b"})
	equal(must(node().Subjects(with(prefix, sr.Offset(1)))), []string{"go-list-b"})
	equal(must(node().AllSchemas(with(prefix))), []sr.SubjectSchema{a1, a2, b1})
	equal(must(node().AllSchemas(with(prefix, sr.LatestOnly))), []sr.SubjectSchema{a2, b1})
	equal(must(node().AllSchemas(with(prefix, sr.Offset(1), sr.Limit(1)))), []sr.SubjectSchema{a2})
	equal(must(node().SupportedTypes(ctx)), []sr.SchemaType{sr.TypeAvro, sr.TypeProtobuf, sr.TypeJSON})
	equal(must(node().Contexts(ctx)), []string{"."})
}

func references() {
	whole := record("Whole", `,{"name":"part","type":"Part"}`)
	whole.References = []sr.SchemaReference{{Name: "Part", Subject: "go-part", Version: 1}}
	rejected(42201, errorOf(node().CreateSchema(ctx, "go-whole", whole)))
	must(node().CreateSchema(ctx, "go-part", record("Part", "")))
	created := must(node().CreateSchema(ctx, "go-whole", whole))
	equal(created.Schema, whole)
	equal(must(node().SchemaReferences(ctx, "go-part", 1)), []sr.SubjectSchema{created})
	rejected(42206, node().DeleteSchema(ctx, "go-part", 1, sr.SoftDelete))
	rejected(42206, errorOf(node().DeleteSubject(ctx, "go-part", sr.SoftDelete)))
	must(node().DeleteSubject(ctx, "go-whole", sr.SoftDelete))
	equal(must(node().DeleteSubject(ctx, "go-part", sr.SoftDelete)), []int{1})
}

func compatibility() {
	const subject = "go-compatibility"
	breaking := record("Checked", required)
	must(node().CreateSchema(ctx, subject, record("Checked", "")))
	verdict := must(node().CheckCompatibility(with(sr.Verbose), subject, latest, breaking))
	equal(verdict.Is, false)
	equal(strings.Contains(fmt.Sprint(verdict.Messages), "note"), true)
	rejected(40901, errorOf(node().CreateSchema(ctx, subject, breaking)))
	must(node().CreateSchema(ctx, subject, record("Checked", optional)))
	equal(must(node().CheckCompatibility(ctx, subject, 1, breaking)).Is, false)
	equal(must(node().CheckCompatibility(ctx, subject, allVersions, breaking)).Is, true)

	rejected(40408, node().Compatibility(ctx, subject)[0].Err)
	transitive := sr.CompatibilityResult{Subject: subject, Level: sr.CompatBackwardTransitive}
	equal(node().SetCompatibility(ctx, sr.SetCompatibility{Level: transitive.Level}, subject)[0], transitive)
	equal(node().Compatibility(ctx, subject)[0], transitive)
	equal(must(node().CheckCompatibility(ctx, subject, allVersions, breaking)).Is, false)
	equal(node().ResetCompatibility(ctx, subject)[0], transitive)

	equal(node().SetCompatibility(ctx, sr.SetCompatibility{Level: sr.CompatNone})[0].Err, nil)
	equal(node().Compatibility(with(sr.DefaultToGlobal), subject)[0].Level, sr.CompatNone)
	equal(must(node().CreateSchema(ctx, subject, sr.Schema{Schema: `"int"`})).Version, 3)
	equal(node().ResetCompatibility(ctx)[0], sr.CompatibilityResult{Level: sr.CompatNone})
	equal(node().Compatibility(ctx)[0], sr.CompatibilityResult{Level: sr.CompatBackward})
}

func deletion() {
	const subject = "go-deletion"
	first := must(node().CreateSchema(ctx, subject, record("Deleted", "")))
	second := must(node().CreateSchema(ctx, subject, record("Deleted", optional)))
	rejected(40407, node().DeleteSchema(ctx, subject, 2, sr.HardDelete))
	equal(node().DeleteSchema(ctx, subject, latest, sr.SoftDelete), nil)
	rejected(40406, node().DeleteSchema(ctx, subject, 2, sr.SoftDelete))
	equal(must(node().SubjectVersions(ctx, subject)), []int{1})
	equal(must(node().SubjectVersions(with(sr.ShowDeleted), subject)), []int{1, 2})
	equal(must(node().SubjectVersions(with(sr.DeletedOnly), subject)), []int{2})
	rejected(40402, errorOf(node().SchemaByVersion(ctx, subject, 2)))
	equal(must(node().LookupSchema(with(sr.ShowDeleted), subject, second.Schema)), second)
	equal(must(node().SchemaByID(ctx, second.ID)), second.Schema)
	equal(node().DeleteSchema(ctx, subject, 2, sr.HardDelete), nil)

	rejected(40405, errorOf(node().DeleteSubject(ctx, subject, sr.HardDelete)))
	equal(must(node().DeleteSubject(ctx, subject, sr.SoftDelete)), []int{1})
	rejected(40404, errorOf(node().DeleteSubject(ctx, subject, sr.SoftDelete)))
	equal(must(node().Subjects(with(sr.SubjectPrefix(subject)))), []string{})
	equal(must(node().Subjects(with(sr.SubjectPrefix(subject), sr.ShowDeleted))), []string{subject})
	equal(must(node().DeleteSubject(ctx, subject, sr.HardDelete)), []int{1})
	rejected(40401, errorOf(node().SubjectVersions(with(sr.ShowDeleted), subject)))
	equal(must(node().CreateSchema(ctx, subject, record("Successor", ""))).ID > max(first.ID, second.ID), true)
}

func modes() {
	const subject, id = "go-modes", 70_000
	schema, next := record("Imported", ""), record("Imported", optional)
	rejected(40409, node().Mode(ctx, subject)[0].Err)
	rejected(42205, errorOf(node().RegisterSchema(ctx, subject, schema, id, 5)))
	importing := sr.ModeResult{Subject: subject, Mode: sr.ModeImport}
	equal(node().SetMode(ctx, sr.ModeImport, subject)[0], importing)
	equal(node().Mode(ctx, subject)[0], importing)
	imported := must(node().CreateSchemaWithIDAndVersion(ctx, subject, schema, id, 5))
	equal([]int{imported.ID, imported.Version}, []int{id, 5})
	rejected(42205, errorOf(node().RegisterSchema(ctx, subject, next, id, 6)))
	equal(node().ResetMode(ctx, subject)[0], importing)

	rejected(42205, node().SetMode(ctx, sr.ModeImport)[0].Err)
	equal(node().SetMode(with(sr.Force), sr.ModeImport)[0].Err, nil)
	equal(node().SetMode(ctx, sr.ModeReadOnly)[0].Err, nil)
	equal(node().Mode(with(sr.DefaultToGlobal), subject)[0].Mode, sr.ModeReadOnly)
	rejected(42205, errorOf(node().CreateSchema(ctx, subject, next)))
	rejected(42205, errorOf(node().DeleteSubject(ctx, subject, sr.SoftDelete)))
	equal(node().SetMode(ctx, sr.ModeReadWrite)[0].Err, nil)
	equal(node().Mode(ctx)[0].Mode, sr.ModeReadWrite)
	created := must(node().CreateSchema(ctx, subject, next))
	equal([]int{created.ID, created.Version}, []int{id + 1, 6})
}

func forms() {
	json := func(text string) sr.Schema { return sr.Schema{Type: sr.TypeJSON, Schema: text} }
	created := must(node().CreateSchema(with(sr.Normalize), "go-json", json(`{"type":"integer","minimum":7}`)))
	equal(must(node().LookupSchema(with(sr.Normalize), "go-json", json(`{ "minimum": 7, "type": "integer" }`))), created)

	text := sr.Schema{Type: sr.TypeProtobuf, Schema: `syntax = "proto3"; message Ping { optional int64 sent_at = 1; }`}
	id := must(node().CreateSchema(ctx, "go-protobuf", text)).ID
	equal(strings.Contains(must(node().SchemaTextByID(ctx, id)), "optional int64 sent_at = 1;"), true)
	serialized := must(node().SchemaByID(with(sr.Format("serialized")), id))
	equal(strings.Contains(serialized.Schema, " "), false)
	equal(must(node().LookupSchema(ctx, "go-protobuf", serialized)).ID, id)
}

func invalidRequests() {
	const subject = "go-errors"
	schema := record("Valid", "")
	rejected(40401, errorOf(node().SchemaByVersion(ctx, subject, latest)))
	rejected(40401, errorOf(node().LookupSchema(ctx, subject, schema)))
	must(node().CreateSchema(ctx, subject, schema))
	rejected(40402, errorOf(node().SchemaByVersion(ctx, subject, 2)))
	rejected(42202, errorOf(node().SchemaByVersion(ctx, subject, 0)))
	rejected(40403, errorOf(node().SchemaByID(ctx, 2_000_000_000)))
	rejected(40403, errorOf(node().LookupSchema(ctx, subject, record("Unknown", ""))))
	for _, format := range []sr.SchemaType{sr.TypeAvro, sr.TypeJSON, sr.TypeProtobuf} {
		rejected(42201, errorOf(node().CreateSchema(ctx, subject, sr.Schema{Type: format, Schema: "{"})))
	}
	rejected(42208, errorOf(node().CreateSchema(ctx, ":.staging:"+subject, schema)))
	schema.SchemaRuleSet = &sr.SchemaRuleSet{DomainRules: []sr.SchemaRule{{Name: "hide", Type: "ENCRYPT"}}}
	rejected(42210, errorOf(node().CreateSchema(ctx, subject, schema)))
	equal(must(node().SubjectVersions(ctx, subject)), []int{1})
}
