package violation

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"paxon/internal/tooling/testfile"
	"paxon/seasons/catalog"
	"paxon/sim/replay"
)

// finder is the program that has found a violation, and where.
type finder struct{ program, variant string }

func (f finder) name() string { return cmp.Or(f.program, "paxon") }

// own says whether the variant has a season that only this program knows.
func (f finder) own() bool {
	_, err := replay.Variant(f.variant)
	_, unknown := errors.AsType[*catalog.UnknownError](err)
	return unknown
}

// commands tells how to play again what is in the folder, and how to draw it.
func (f finder) commands(b *strings.Builder, play string) {
	fmt.Fprintf(b, `
In this folder:

    %s %s --trace again.ndjson
    %s draw %s
    %[3]s draw %[4]s --slides --out slide.svg
`, f.name(), play, f.name(), minimalTrace)
}

// asTest tells how to run the test of the folder.
func (f finder) asTest(b *strings.Builder) {
	where := "in a clone of Paxon; to keep it, put this folder into the clone"
	if f.own() {
		where = fmt.Sprintf("in the module of %s, once %s has its seasons", f.name(), testFile)
	}
	fmt.Fprintf(b, `
As a test, %s:

    go test FOLDER/%s
`, where, testFile)
}

// test is a Go test that plays a schedule with a function of a package.
func (f finder) test(comment, of, check, schedule string) string {
	t := testfile.Test{Comment: comment, Package: of, Check: check, Schedule: schedule}
	if f.own() {
		t.Program = f.name()
	}
	return t.Source()
}
