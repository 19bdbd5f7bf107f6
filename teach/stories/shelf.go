package stories

import (
	"embed"
	"path"
	"slices"
	"strconv"
	"strings"

	"paxon/teach"
)

var (
	//go:embed shelf/*/*
	shelf embed.FS
	// contents has the names of the stories in teaching order. A line "# REGION" begins a region of the map,
	// and a line "## TITLE | TEXT" a group.
	//
	//go:embed shelf/contents.txt
	contents string
	// earlier has a line for each story that has grown since a release: its name, and Story.Earlier.
	//
	//go:embed shelf/earlier.txt
	earlier string
	//go:embed lectures/*.yaml
	lectures embed.FS
)

// shelved is a group with the names of its stories.
type shelved struct {
	teach.Group
	names []string
}

func shelves() (all []shelved) {
	var region string
	for line := range strings.Lines(contents) {
		switch mark, rest, _ := strings.Cut(strings.TrimSpace(line), " "); mark {
		case "":
		case "#":
			region = rest
		case "##":
			title, text, _ := strings.Cut(rest, " | ")
			all = append(all, shelved{Title: title, Text: text, Region: region})
		default:
			all[len(all)-1].names = append(all[len(all)-1].names, mark)
		}
	}
	return all
}

// All returns the built-in stories in teaching order.
func All() (all []teach.Story, _ error) {
	for _, group := range shelves() {
		for _, name := range group.names {
			s, err := readStory(shelf, path.Join("shelf", name, storyFile))
			if err != nil {
				return nil, err
			}
			s.Group, s.Earlier, s.Standard = group.Title, earlierSteps(name), true
			all = append(all, s)
		}
	}
	return all, nil
}

func earlierSteps(name string) (steps []int) {
	for line := range strings.Lines(earlier) {
		if numbers, is := strings.CutPrefix(line, name+" "); is {
			for number := range strings.FieldsSeq(numbers) {
				step, _ := strconv.Atoi(number) // A test checks the file.
				steps = append(steps, step)
			}
		}
	}
	return steps
}

// Groups returns the groups that some stories are in, in the order of the map. A teacher's own come first.
func Groups(some []teach.Story) []teach.Group {
	all := []teach.Group{{Title: ownGroup, Text: "The stories of this course.", Region: ownGroup}}
	for _, group := range shelves() {
		all = append(all, group.Group)
	}
	return slices.DeleteFunc(all, func(g teach.Group) bool {
		return !slices.ContainsFunc(some, func(s teach.Story) bool { return s.Group == g.Title })
	})
}

// MainLecture is the name of the built-in lecture that a course has unless it names another.
const MainLecture = "90"

// Lectures returns the built-in lectures: 45 minutes, 90 minutes, one for each of two weeks, and one on
// CASPaxos. Their stories must be among the known ones.
func Lectures(known []teach.Story) (all []teach.Lecture, _ error) {
	for _, name := range []string{"45", MainLecture, "week-1", "week-2", "caspaxos"} {
		file := "lectures/" + name + ".yaml"
		data, _ := lectures.ReadFile(file) // An empty text is refused below.
		l, err := ReadLecture(file, data, known)
		if err != nil {
			return nil, err
		}
		l.Name = name
		all = append(all, l)
	}
	return all, nil
}
