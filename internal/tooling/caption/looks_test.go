package caption_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/internal/tooling/caption"
	"paxon/internal/traced"
)

// Package sim/tell tests the labels. These are the texts whose name two seasons use.
func TestSeasonsShareAName(t *testing.T) {
	for text, expected := range map[string]caption.Caption{
		`ACCEPTED(L1,v2,#3fa9=["a" "b"])`:          {Head: "ACCEPTED v2", Value: "a, b"},
		`ACCEPTED(E1,1.p1.1+2,0+["a" "b"])`:        {Head: "ACCEPTED 1.p1.1 #2", Value: "a, b"},
		"ACCEPTED(yes)":                            {Head: "ACCEPTED(yes)"},
		traced.Note("ACCEPTED(L1,v2)", "", "", ""): {Head: "ACCEPTED"},
	} {
		assert.Equal(t, expected, caption.Of(traced.Parse(text)), text)
	}
	for text, redundant := range map[string]bool{
		`learns(E1,1.p1.1,["a"])`: true, "learns(L1,1.p1.1)": false,
	} {
		_, is := caption.Says(traced.Parse(text))
		assert.Equal(t, redundant, is, text)
	}
	assert.Contains(t, caption.Meaning("ACCEPTED", true), "n − f")
	assert.Contains(t, caption.Meaning("ACCEPTED", false), "commands")
	assert.Empty(t, caption.Meaning("STATUS", false))
}

func TestMessages(t *testing.T) {
	for text, expected := range map[string][]string{
		`["a, b" "c"]`:                           {"a, b", "c"},
		`["a, b"]`:                               {"whole"},
		"epoch 2: members=[p1 p3] learners=[p4]": {"p1+p3"},
	} {
		assert.Equal(t, expected, caption.Messages(text, "whole"), text)
	}
}
