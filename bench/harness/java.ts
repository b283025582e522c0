export const JAVA = '/usr/bin/java';
export const SMALL_JVM = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];

/** The start of a command that runs a class in a small JVM. */
export const java = (classPath: string): string[] => [JAVA, ...SMALL_JVM, '-cp', classPath];
