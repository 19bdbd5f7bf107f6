//go:build !js

package command

import (
	"fmt"
	"strconv"
	"strings"
)

// decimals is a flag's list of numbers from 0 on. The list of pflag would read a padded 010 as 8.
type decimals []uint

func (d *decimals) Set(list string) error {
	for number := range strings.SplitSeq(list, ",") {
		n, err := strconv.ParseUint(number, 10, 0)
		if err != nil {
			return err
		}
		*d = append(*d, uint(n))
	}
	return nil
}

func (d *decimals) String() string {
	return strings.ReplaceAll(strings.Trim(fmt.Sprint([]uint(*d)), "[]"), " ", ",")
}

func (*decimals) Type() string { return "uintSlice" }
