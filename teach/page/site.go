package page

import (
	"bytes"
	"compress/gzip"
	"embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"

	"paxon/sim/tell"
	"paxon/teach"
	"paxon/teach/internal/chapters"
)

// Site is all that a page needs.
type Site struct {
	Engine  Engine
	Content teach.Content
	Extra   map[string][]byte // Further files, such as handout.html. Their names have no directory.
}

const (
	indexFile    = "index.html"
	engineFile   = "engine.js"
	wasmFile     = "paxon.wasm"
	chaptersFile = "chapters.wasm"
	noticesFile  = "NOTICES.txt"
	zipFolder    = "paxon-teach"
)

// engineStart begins engine.js. It marks a folder as one that Write made.
const engineStart = "globalThis.paxonEngine = "

//go:embed dist/index.html dist/page.js dist/page.css
var dist embed.FS

// common returns the files that a folder and a server share.
func (s Site) common() map[string][]byte {
	files := map[string][]byte{}
	maps.Copy(files, s.Extra)
	for _, name := range []string{indexFile, "page.js", "page.css"} {
		files[name], _ = dist.ReadFile("dist/" + name) // The compiler has found it.
	}
	if s.Engine.notices != nil {
		files[noticesFile] = s.Engine.notices
	}
	var textbook [][2]string // The page lists the stories before an engine can translate them.
	for _, story := range s.Content.Stories {
		for _, text := range []string{story.Title, story.Summary} {
			if said := tell.Lamport.Say(text); said != text {
				textbook = append(textbook, [2]string{text, said})
			}
		}
	}
	content, _ := json.Marshal(struct { // It has only plain values.
		teach.Content
		Textbook [][2]string `json:"textbook,omitempty"`
	}{s.Content, textbook})
	files["content.js"] = fmt.Appendf(nil, "globalThis.paxonContent = %s;\n", content)
	recording, _ := json.Marshal(chapters.Record())
	files["chapters.js"] = fmt.Appendf(nil, "globalThis.paxonChapters = %s;\n", recording)
	return files
}

// offline returns the files of a folder. A page at file:// cannot fetch, so each program is inside a script.
func (s Site) offline() map[string][]byte {
	files := s.common()
	files[engineFile] = s.Engine.script(false, "packed: {}")
	for name, wasm := range s.Engine.programs() {
		var packed bytes.Buffer
		packer := gzip.NewWriter(&packed)
		_, _ = packer.Write(wasm) // A buffer takes everything.
		_ = packer.Close()
		files[name+".js"] = fmt.Appendf(nil, "paxonEngine.packed[%q] = %q;\n",
			name, base64.StdEncoding.EncodeToString(packed.Bytes()))
	}
	return files
}

// programs has the WebAssembly by the names of its files.
func (e Engine) programs() map[string][]byte {
	if e.Chapters == nil {
		return map[string][]byte{wasmFile: e.Wasm}
	}
	return map[string][]byte{wasmFile: e.Wasm, chaptersFile: e.Chapters}
}

// script is engine.js, with one further field.
func (e Engine) script(watch bool, field string) []byte {
	small := chaptersFile
	if e.Chapters == nil {
		small = wasmFile
	}
	return fmt.Appendf(nil, "%s{exec: function () {\n%s\n}, chapters: %q, watch: %t, %s};\n",
		engineStart, e.Exec, small, watch, field)
}
