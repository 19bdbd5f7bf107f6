package sweep

// Size is sample in CI, and all in the hunt.
func Size[N int | uint64](sample, all N) N {
	if whole {
		return all
	}
	return sample
}

// Takes reports whether the case with an index runs. CI takes the multiples of stride, and the hunt all.
func Takes(index, stride int) bool { return whole || index%stride == 0 }

// Sample lists the cases that run: those with an index that Takes accepts.
func Sample[Case any](all []Case, stride int) []Case {
	var taken []Case
	for index, c := range all {
		if Takes(index, stride) {
			taken = append(taken, c)
		}
	}
	return taken
}
