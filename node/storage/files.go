package storage

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
)

// category is what the file system's statistics count our writes under.
const category = vfs.WriteCategoryUnspecified

// tempSuffix ends the name of a file that is being written.
const tempSuffix = durable.TempSuffix

// closeAfter closes c. It returns err, or if that is nil the error of closing.
func closeAfter(err error, c io.Closer) error {
	if closeErr := c.Close(); err == nil {
		err = closeErr
	}
	return err
}

// writeSummed makes the JSON of v the content of the file at path, durably when it returns. A crash leaves
// the old file or the new one. The field sum of v gets the checksum of the other fields.
func writeSummed(fs vfs.FS, path string, v any, sum *string) error {
	*sum = ""
	*sum = checksum(v)
	return writeJSON(fs, path, v)
}

func writeJSON(fs vfs.FS, path string, v any) error {
	text, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return err
	}
	return durable.Replace(fs, path, append(text, '\n'))
}

// checksum returns the CRC-32C of v as JSON, in hexadecimal.
func checksum(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic(fmt.Sprintf("storage: the content of a file is always JSON: %v", err))
	}
	return durable.Checksum(text)
}

// readSummed reads the JSON file at path into v. It returns a CorruptError if the checksum in the file,
// which is the field sum of v, is not that of the content. Fields that this build does not know are part
// of that.
func readSummed(fs vfs.FS, path string, v any, sum *string) error {
	text, err := readText(fs, path)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(text, v); err != nil {
		return &CorruptError{File: path, What: fmt.Sprintf("expected JSON: %v", err)}
	}
	if content := durable.ChecksumOf(text, *sum); content != *sum {
		return &CorruptError{
			File: path, What: fmt.Sprintf("its checksum is %s, its content gives %s", *sum, content),
		}
	}
	return nil
}

// readText returns the content of the file at path.
func readText(fs vfs.FS, path string) ([]byte, error) {
	f, err := fs.Open(path)
	if err != nil {
		return nil, err
	}
	text, err := io.ReadAll(f)
	return text, closeAfter(err, f)
}

// truncate cuts an existing file of the operating system. A vfs.FS cannot do that. But it opens the file for
// writing first, so that the guard can refuse.
func truncate(fs vfs.FS, path string, length int64) error {
	f, err := fs.OpenReadWrite(path, category)
	if err != nil {
		return err
	}
	return closeAfter(os.Truncate(path, length), f)
}

// exists reports whether dir has a file of that name.
func exists(fs vfs.FS, dir, name string) (bool, error) {
	names, err := fs.List(dir)
	if err != nil {
		return false, err
	}
	return slices.Contains(names, name), nil
}
