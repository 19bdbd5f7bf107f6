// The door Learn.

import { Stories } from "../map";

export const Learn = () => <Stories />;
