package manual

import (
	"io/fs"
	"regexp"
	"strings"
)

// CommandLine is a call of the program paxon in a page.
type CommandLine struct {
	At   Place
	Args []string // Without the program, and without quotes. Variables are not expanded.
	// Mention means that the call stands in a sentence. It may then lack arguments, or the value of its last
	// flag.
	Mention bool
}

var (
	// token is a comment, a redirection, an operator or a word of the shell, in the groups 1 to 4.
	token = regexp.MustCompile(`(#.*)|(\d?[<>]+&? *[^\s|&;()]+)|([|&;()\n]|\$\()|` +
		`((?:'[^'\n]*'|"[^"\n]*"|\$\{[^}\n]*\}|\$[^\s|&;()<>]|[^\s|&;()<>$\\])+|\$)|\\\n`)
	// program matches the words of a command up to the program. The tutorial calls its own build ./mine.
	program = regexp.MustCompile(`^(?:(?:\$|do|then|if|while|until|!|time|exec|nohup|\w+=\S*|go run|` +
		`sudo(?: -u \S+)?|docker compose (?:exec|run)(?: -\S+)* \S+|kubectl exec .* --) )*` +
		`(?:(?:[./~$]\S*/)?paxon|\./mine)$`)
	quotes = regexp.MustCompile(`'([^']*)'|"([^"]*)"`)
)

// CommandLines lists the calls of paxon in the code blocks and code spans of all Markdown files.
func CommandLines(tree fs.FS) (all []CommandLine, err error) {
	err = walk(tree, []string{".md"}, func(file, text string) {
		p := parse(text)
		all = append(all, calls(Place{file, 1}, p.code, false)...)
		for _, at := range span.FindAllStringIndex(p.prose, -1) {
			code := strings.ReplaceAll(strings.Trim(p.prose[at[0]:at[1]], "`"), "\n", " ")
			all = append(all, calls(placeOf(file, p.prose, at[0]), code, true)...)
		}
	})
	return all, err
}

// calls finds the calls of paxon in a script that begins at a place.
func calls(at Place, script string, mention bool) (all []CommandLine) {
	var before []string // The words of this command, until one of them is the program.
	called := false
	for _, t := range token.FindAllStringSubmatch(script, -1) {
		operator, word := t[3], t[4]
		switch {
		case operator != "":
			before, called = nil, false
		case word != "" && called:
			call := &all[len(all)-1]
			call.Args = append(call.Args, quotes.ReplaceAllString(word, "$1$2"))
		case word != "":
			before = append(before, word)
			if called = program.MatchString(strings.Join(before, " ")); called {
				all = append(all, CommandLine{At: at, Mention: mention})
			}
		}
		at.Line += strings.Count(t[0], "\n")
	}
	return all
}
