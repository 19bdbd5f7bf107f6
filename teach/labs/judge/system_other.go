//go:build !unix

package judge

import "errors"

func (*Exam) runTrials(Options) ([]lapse, string, error) {
	return nil, "", errors.New("this system has no kill -9: expected Linux or macOS; on Windows, use WSL")
}
