package labcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"paxon/teach"
	"paxon/teach/labs"
)

// place is a folder, an archive or a file in what a course system has exported.
type place struct {
	name   string    // As the lecturer knows it. It may lead through archives.
	path   string    // Where it is on the disk, unpacked.
	owner  string    // The student, if its name is one of a course system.
	author string    // The same for a Go file in it.
	lab    *labs.Lab // What it answers, or nil.
	others []string  // The labs or stories that it answers, unless the graded one is among them.
	err    error     // Why it cannot be read.
	inside []*place  // Its entries, if it is no answer.
}

// mostArchives is how many archives may lie in each other.
const mostArchives = 3

// explorer finds the answers in an export.
type explorer struct {
	dir        string // For unpacked archives.
	left, each size   // What all archives may still take, and what a student's may take.
	link       *regexp.Regexp
	subject    subject
}

func newExplorer(dir string) *explorer {
	return &explorer{
		dir: dir, left: size{400_000, 4 << 30}, each: size{20_000, 256 << 20},
		link: regexp.MustCompile(`(?:^\s*|[#&])(?:run|story)=|(?s)^\s*\{.*"variant"`),
	}
}

const moodle = "_assignsubmission_"

// exported finds the student in a name. Moodle writes Ada_12_assignsubmission_file, with no number for its
// default group. Canvas writes ada_12 or anon_aB3xQ before _345_FILE, _link.html or _text.html. Gradescope
// writes submission_12.
var exported = regexp.MustCompile(`^([^_]+|.+?_\d+)` + moodle + `|^(submission_\d+)$|` +
	`^((?:LATE_)?anon_[[:alnum:]]+|.+?_\d+)_(?:\d+_|(?:link|text)\.html$)`)

// ownerOf is the student in a name that a course system has given. It is empty for any other name.
func ownerOf(path string) string {
	if m := exported.FindStringSubmatch(filepath.Base(path)); m != nil && !isLitter(filepath.Base(path)) {
		return cmp.Or(m[1:]...)
	}
	return ""
}

// punctual removes Canvas's mark of a late submission.
func punctual(owner string) string { return strings.Replace("_"+owner, "_LATE_", "_", 1)[1:] }

// gathered joins the places that have one owner and lie in one folder.
func gathered(places []*place) (all []*place) {
	key := func(p *place) string { return filepath.Join(p.name, "..", punctual(p.owner)) }
	owned := map[string][]*place{}
	for _, p := range places {
		owned[key(p)] = append(owned[key(p)], p)
	}
	for _, p := range places {
		if own := owned[key(p)]; p.owner == "" || len(own) == 1 {
			all = append(all, p)
		} else if p == own[0] {
			all = append(all, &place{name: filepath.Join(p.name, "..", p.owner), owner: p.owner, inside: own})
		}
	}
	return all
}

// student is the owner of a submission, or empty. An export of one student has the name inside.
func (p *place) student(inside bool) string {
	owner := cmp.Or(p.owner, ownerOf(learnerOf(p.name)))
	if folder, _, is := strings.Cut(p.name, moodle); is {
		owner = ownerOf(folder + moodle)
	}
	named := p.all(func(q *place) bool { return q.owner+q.author != "" && q.holds() == p.holds() })
	if inside && len(named) > 0 {
		owner = cmp.Or(owner, named[0].owner, named[0].author)
	}
	return punctual(owner)
}

// explore looks for answers at a path, which lies in some archives. An archive there may take so much.
func (e *explorer) explore(ctx context.Context, name, path string, archives int, most size) *place {
	p := &place{name: name, path: path, owner: ownerOf(name)}
	if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
		if !strings.EqualFold(filepath.Ext(path), ".zip") {
			p.lab, p.err = e.fileLab(path)
			p.others = e.subject.othersAt(p.path, p.lab)
			return p
		}
		if archives++; archives > mostArchives {
			p.err = fmt.Errorf("%s lies too deep: expected at most %d archives in each other", name,
				mostArchives)
			return p
		}
		if p.err = e.unpack(ctx, p, most); p.err != nil {
			return p
		}
	}
	entries, err := os.ReadDir(p.path)
	owners := map[string]bool{"": true}
	for _, entry := range entries {
		if owners[ownerOf(entry.Name())] = true; isSource(entry.Name()) {
			p.author = cmp.Or(p.author, ownerOf(entry.Name()))
		}
	}
	// The files of several students are no package.
	if p.err = cmp.Or(err, ctx.Err()); p.err == nil && (p.author == "" || len(owners) <= 2) {
		p.lab, p.err = folderLab(p.path)
		p.others = e.subject.othersAt(p.path, p.lab)
	}
	if p.isOther() && p.lab.Link != "" { // The answer may lie beside that link.txt.
		p.lab, p.others = nil, nil
	}
	for _, entry := range entries {
		name, path := filepath.Join(name, entry.Name()), filepath.Join(p.path, entry.Name())
		switch {
		case p.lab != nil || p.err != nil || isLitter(entry.Name()):
		case entry.Name()[0] == '.' && !strings.Contains(entry.Name(), moodle) ||
			entry.Name() == "node_modules" ||
			!entry.IsDir() && !entry.Type().IsRegular(): // A link could lead to another submission.
			p.inside = append(p.inside, &place{name: name})
		default:
			p.inside = append(p.inside, e.explore(ctx, name, path, archives, e.each))
		}
	}
	return p
}

func (e *explorer) unpack(ctx context.Context, p *place, most size) error {
	dir, err := os.MkdirTemp(e.dir, "")
	if err != nil {
		return err
	}
	taken, err := unpack(ctx, p.path, dir, size{min(most.files, e.left.files), min(most.bytes, e.left.bytes)})
	if e.left = (size{e.left.files - taken.files, e.left.bytes - taken.bytes}); err != nil {
		return fmt.Errorf("%s cannot be unpacked: %w", filepath.Base(p.name), err)
	}
	p.path = dir
	return nil
}

// fileLab is the lab that a single file answers, or nil.
func (e *explorer) fileLab(path string) (*labs.Lab, error) {
	s, err := readSubmission(path)
	l, unknown := s.lab()
	switch {
	case isSource(path) || slices.Contains(scheduleFiles(), filepath.Base(path)):
	case err != nil || filepath.Ext(path) == ".html" || !e.isRun(s.schedule):
		return nil, nil //nolint:nilerr // It is any other file.
	}
	if err != nil || unknown != nil {
		return nil, err
	}
	return &l, nil
}

// isRun says whether a text is a schedule or a link, even one that is cut short or that mail has mangled.
func (e *explorer) isRun(text string) bool {
	_, err := teach.ParseLink(text)
	return e.link.MatchString(text) || err == nil && (strings.Contains(text, "=") ||
		strings.Contains(text, "%3"))
}

// folderLab is the lab that the files at the top of a folder answer, or nil.
func folderLab(dir string) (*labs.Lab, error) {
	if isProject(dir) {
		return new(labs.Project()), nil
	}
	s, err := readSubmission(dir)
	if l, unknown := s.lab(); err == nil && unknown == nil {
		return &l, nil
	} else if errors.Is(err, errNoAnswer) {
		err = nil
	}
	return nil, err
}

// all lists the places that fit, from a place downwards.
func (p *place) all(fits func(*place) bool) (found []*place) {
	if fits(p) {
		return []*place{p}
	}
	for _, below := range p.inside {
		found = append(found, below.all(fits)...)
	}
	return found
}

// holds says whether a place has an answer, or might have one.
func (p *place) holds() bool {
	return p.lab != nil || p.err != nil || slices.ContainsFunc(p.inside, (*place).holds)
}

// isStray says whether a place is a course system's own file.
func (p *place) isStray() bool {
	base := filepath.Base(p.name)
	return isLitter(base) || p.owner == "" && !p.holds() && (base[0] == '.' ||
		slices.Contains([]string{".html", ".yml", ".yaml", ".csv", ".xlsx", ".md"}, filepath.Ext(base)))
}

// submissions divides a place among the students. It is a class if its entries have the names of a course
// system, or if it comes alone and has several answers to what is graded.
func (p *place) submissions(alone bool) (all []*place) {
	holders := slices.DeleteFunc(slices.Clone(p.inside), func(q *place) bool { return !q.mayAnswer() })
	isClass := alone && (len(holders) > 1 || p.repeatsOtherWork())
	var owned []*place
	for _, q := range p.inside {
		if q.owner != "" {
			owned = append(owned, q)
		} else {
			isWrapped := alone && !isClass && (len(holders) == 0 || q == holders[0])
			all = append(all, q.submissions(isWrapped)...)
		}
	}
	owned = gathered(owned)
	unwrapped := (len(holders) == 1 || alone) && len(owned) == 0 && len(all) > len(p.inside)
	if len(owned) < 2 && !isClass && !unwrapped {
		return []*place{p}
	}
	slices.SortFunc(owned, func(a, b *place) int { return cmp.Compare(a.owner, b.owner) })
	return append(all, owned...)
}

// answer is the only answer of a submission to a lab. The names are those of all that lies beside it. If it
// has only the links of other stories, the first stands for an answer, and the grade says what is wrong.
func (p *place) answer(l labs.Lab) (found *place, beside []string, err error) {
	ofLab := func(q *place) bool { return q.lab != nil && q.lab.Number == l.Number }
	answers := p.all(func(q *place) bool { return ofLab(q) && q.isAnswer() })
	unread := p.all(func(q *place) bool { return q.err != nil })
	if others := p.all(ofLab); len(answers)+len(unread) == 0 && len(others) > 0 {
		answers = others[:1]
	}
	fits := func(q *place) bool { return slices.Contains(answers, q) }
	names := func(places []*place) (names []string) {
		for _, q := range places {
			names = append(names, p.below(q.name))
		}
		return names
	}
	switch {
	case len(answers) == 1:
		return answers[0], names(p.all(func(q *place) bool { return len(q.all(fits)) == 0 })), nil
	case len(answers) > 1:
		return nil, nil, fmt.Errorf("it has %d answers (%s): expected one; name the right one, or give a "+
			"class as the only argument", len(answers), few(names(answers)))
	case len(unread) > 0:
		return nil, nil, unread[0].named(unread[0].err)
	}
	wanted := "a folder with commands.txt, or a zip file of it"
	if l.Link != "" {
		wanted = "link.txt, schedule.json, or a text file with a link"
	} else if !l.IsProject() {
		wanted = "Go files of the package " + l.Package() + ", or a zip file of them"
	}
	came := names(p.all(func(q *place) bool { return len(q.inside) == 0 }))
	return nil, nil, fmt.Errorf("it has no answer to this lab (%s): expected %s", few(came), wanted)
}

// below shortens the name of something in a place.
func (p *place) below(name string) string {
	if rest, is := strings.CutPrefix(name, filepath.Clean(p.name)+"/"); is {
		return rest
	}
	return strings.TrimPrefix(name, filepath.Dir(p.name)+"/")
}

// named puts the name of a place into an error, for that of a temporary folder.
func (p *place) named(err error) error {
	return errors.New(strings.ReplaceAll(err.Error(), p.path, p.name))
}

// few lists the first names, and counts the others.
func few(names []string) string {
	const most = 8
	if len(names) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ")
}
