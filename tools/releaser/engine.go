package main

import (
	"compress/gzip"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
)

// engineFolder is embedded by package teach/page.
const engineFolder = "teach/page/released/"

// makeEngine adds the WebAssembly of the teaching page to the tree, because go install embeds only files of
// the module. It builds the renamed source, so that the page exports tests with the imports of the release.
func (r *release) makeEngine(ctx context.Context) error {
	variables, err := r.goVariables(ctx, "js", "wasm")
	if err != nil {
		return err
	}
	files := tree{}
	for _, program := range []string{"paxon", "chapters"} {
		built := filepath.Join(r.work, program+".wasm")
		_, err = r.toolchains.main.run(ctx, r.tree, variables,
			"build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", built,
			"-gcflags=all=-l", "-gcflags=runtime=", "./teach/wasm/"+program) // The flags of page.Build.
		if err != nil {
			return err
		}
		wasm, err := packed(built)
		if err != nil {
			return err
		}
		files[engineFolder+program+".wasm.gz"] = file{mode: 0o644, text: wasm}
	}
	script, err := os.ReadFile(filepath.Join(r.toolchains.main.root, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return err
	}
	files[engineFolder+"wasm_exec.js"] = file{mode: 0o644, text: string(script)}
	notices, err := r.sources().notices(ctx)
	if err != nil {
		return err
	}
	files[engineFolder+noticesName] = file{mode: 0o644, text: notices}
	return files.write(r.tree)
}

// packed compresses a file with gzip, without its name and time.
func packed(path string) (string, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	var out strings.Builder
	packer := gzip.NewWriter(&out)
	_, err = packer.Write(data)
	err = errors.Join(err, packer.Close())
	return out.String(), err
}
