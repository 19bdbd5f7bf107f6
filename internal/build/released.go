package build

// released is the version of a release and the commit that it was made from, such as "v0.1.0 (commit
// 0123abc)". The script tools/release writes it into the release. It is empty in a clone.
const released = ""
