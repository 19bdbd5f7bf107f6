package labs

import (
	"fmt"
	"io/fs"
	"strings"
)

// ProjectName names the term project in commands, as a number names another lab.
const ProjectName = "log"

// Project is the term project. It has no number, and is not among All.
func Project() Lab {
	return Lab{
		Title: "A replicated log", Text: "Write a whole log in any language, as a term project.", Hours: 30,
	}
}

// IsProject says whether the lab is the term project.
func (l Lab) IsProject() bool { return l.Lab == Project().Lab }

// Name is the number of a lab, or the name of the project.
func (l Lab) Name() string {
	if l.IsProject() {
		return ProjectName
	}
	return fmt.Sprint(l.Number)
}

// ProjectFiles returns the task of the project and the starter kit of a language, by their names.
func ProjectFiles(language string) (map[string][]byte, error) {
	if language != "python" && language != "go" {
		return nil, fmt.Errorf("%q: expected python or go; for another language, take one of these and "+
			"change its commands.txt", language)
	}
	dir := "tasks/" + ProjectName + "/"
	task, err := tasks.ReadFile(dir + "task.md")
	files := map[string][]byte{"README.md": task}
	kit, _ := fs.ReadDir(tasks, dir+language) // The compiler has found it.
	for _, file := range kit {
		if name := file.Name(); err == nil && !file.IsDir() {
			if strings.Count(name, ".") > 1 { // Go would take a file such as go.mod for its own.
				name = strings.TrimSuffix(name, ".txt")
			}
			files[name], err = tasks.ReadFile(dir + language + "/" + file.Name())
		}
	}
	return files, err
}
