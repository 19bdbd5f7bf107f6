package plot

import "io"

// WriteSVG writes only the SVG of a picture. The other formats of Save take much longer.
func WriteSVG(to io.Writer, p Picture) error {
	l, err := Style{}.lay(p)
	if err != nil {
		return err
	}
	return page{l.width, l.height, l.draw}.svg(to)
}
