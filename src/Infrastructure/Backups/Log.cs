using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Backups;

internal static partial class Log
{
    [LoggerMessage(1, LogLevel.Warning, "The schedules of backups were not followed")]
    public static partial void Failed(ILogger logger, Exception exception);

    [LoggerMessage(10, LogLevel.Warning, "The files of backups were not checked: {Reason}")]
    public static partial void FilesNotChecked(ILogger logger, string reason);

    [LoggerMessage(2, LogLevel.Warning, "Expired backups were not deleted: {Reason}")]
    public static partial void NotDeleted(ILogger logger, string reason);
}
