package stories

import (
	"embed"
	"path"
	"strings"

	"paxon/teach"
)

var (
	//go:embed shelf/*/story.md
	shelf embed.FS
	// contents has the names of the stories in teaching order. A line with "# " begins a group.
	//
	//go:embed shelf/contents.txt
	contents string
	//go:embed lecture.yaml
	lecture []byte
)

// All returns the built-in stories in teaching order.
func All() (all []teach.Story, _ error) {
	var group string
	for line := range strings.Lines(contents) {
		line = strings.TrimSpace(line)
		if heading, is := strings.CutPrefix(line, "# "); is {
			group = heading
		} else if line != "" {
			s, err := readStory(shelf, path.Join("shelf", line, storyFile))
			if err != nil {
				return nil, err
			}
			s.Group = group
			all = append(all, s)
		}
	}
	return all, nil
}

// Lecture returns the built-in lecture: 90 minutes on "Deconstructing Paxos".
func Lecture() (teach.Lecture, error) {
	all, err := All()
	if err != nil {
		return teach.Lecture{}, err
	}
	return ReadLecture("lecture.yaml", lecture, all)
}
