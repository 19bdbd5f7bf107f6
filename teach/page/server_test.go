package page

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const home = "http://127.0.0.1/"

// ask calls the handler without a network. The header is pairs of name and value.
func ask(s *Server, method, url string, header ...string) *httptest.ResponseRecorder {
	r, w := httptest.NewRequest(method, url, http.NoBody), httptest.NewRecorder()
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	s.ServeHTTP(w, r)
	return w
}

func TestServerHasTheFilesOfTheFolder(t *testing.T) {
	dir, s := t.TempDir(), NewServer(siteAt("a"))
	require.NoError(t, siteAt("a").Write(dir))
	data := ask(s, "GET", home+"paxon-teach.zip").Body.Bytes()
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	require.NoError(t, err)
	for _, name := range siteFiles {
		zipped, err := fs.ReadFile(archive, "paxon-teach/"+name)
		require.NoError(t, err)
		require.Equal(t, textOf(t, dir, name), string(zipped))
		switch served := ask(s, "GET", home+name).Body.String(); name {
		case engineFile:
			require.Regexp(t, `\n}, chapters: "chapters.wasm", watch: false, version: "\w+"};\n$`, served)
		case wasmFile + ".js", chaptersFile + ".js": // A server has the programs themselves.
			program := strings.TrimSuffix(name, ".js")
			require.Equal(t, siteAt("a").Engine.programs()[program], ask(s, "GET", home+program).Body.Bytes())
		default:
			require.Equal(t, string(zipped), served)
		}
	}
	require.Equal(t, textOf(t, dir, indexFile), ask(s, "GET", home).Body.String())
	require.Equal(t, http.StatusNotFound, ask(s, "GET", home+"handout.html").Code)
	require.Equal(t, http.StatusNotFound, ask(s, "GET", home+"changes").Code)
}

func TestEngineIsCachedUntilItChanges(t *testing.T) {
	s := NewServer(siteAt("a"))
	header := ask(s, "GET", home+wasmFile).Header()
	require.Equal(t, "application/wasm", header.Get("Content-Type"))
	require.Equal(t, "no-cache", header.Get("Cache-Control"))
	cached := []string{"If-None-Match", header.Get("ETag")}
	s.Update(siteAt("b"))
	require.Equal(t, http.StatusNotModified, ask(s, "GET", home+wasmFile, cached...).Code)
	s.Update(Site{Engine: Engine{Wasm: []byte("new")}})
	require.Equal(t, "new", ask(s, "GET", home+wasmFile, cached...).Body.String())
	require.Contains(t, ask(s, "GET", home+engineFile).Body.String(), `chapters: "paxon.wasm"`)
}

func TestOnlyThisMachineIsServed(t *testing.T) {
	s := NewServer(siteAt("a"))
	for host, status := range map[string]int{
		"localhost:8000": 200, "[::1]:8000": 200, "other.example": 403, "localhost.example": 403,
	} {
		require.Equal(t, status, ask(s, "GET", "http://"+host+"/").Code, host)
	}
}

func TestHints(t *testing.T) {
	s := NewServer(siteAt("a"))
	require.Equal(t, http.StatusNoContent, ask(s, "POST", home+"hint?n=1").Code)
	var heard []int
	s.OnHint = func(number int) { heard = append(heard, number) }
	require.Equal(t, http.StatusNoContent, ask(s, "POST", home+"hint?n=2", "Origin", "http://127.0.0.1").Code)
	require.Equal(t, http.StatusForbidden, ask(s, "POST", home+"hint?n=3", "Origin", "http://a.example").Code)
	require.Equal(t, http.StatusBadRequest, ask(s, "POST", home+"hint?n=0").Code)
	require.Equal(t, []int{2}, heard)
}

func TestChanges(t *testing.T) {
	s := NewServer(siteAt("a"))
	s.Watch = true
	server := httptest.NewServer(s)
	defer server.Close()
	stream, err := http.Get(server.URL + "/changes")
	require.NoError(t, err)
	defer stream.Body.Close()
	require.Equal(t, "text/event-stream", stream.Header.Get("Content-Type"))
	next := func() (version string) {
		_, err := fmt.Fscanf(stream.Body, "data: %s\n\n", &version)
		require.NoError(t, err)
		script := ask(s, "GET", home+engineFile).Body.String()
		require.Contains(t, script, `watch: true, version: "`+version+`"`)
		return version
	}
	first := next()
	s.Update(siteAt("a"))
	require.Equal(t, first, next())
	s.Update(siteAt("b"))
	require.NotEqual(t, first, next())
}
