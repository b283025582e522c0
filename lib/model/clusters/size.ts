const FLEET_ABOVE = 100;

/** Whether a group has too many members to name each one. It is then drawn as hexagons. */
export const isFleet = (members: number): boolean => members > FLEET_ABOVE;
