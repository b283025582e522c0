/**
 * PromQL matchers for the file systems that count, in the node exporter's series. Images are always full, and the system's own
 * file systems in memory hold nobody's data.
 */
export const COUNTED_FILE_SYSTEMS =
  'fstype!~"ramfs|devtmpfs|rootfs|overlay|squashfs|iso9660|erofs|nsfs|fuse\\\\.(?:lxcfs|snapfuse|portal)", mountpoint!~"/(?:run|dev|sys|proc|snap|var/lib/kubelet/.+)(?:/.*)?"';
