using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Persistence;

internal static partial class Log
{
    [LoggerMessage(1, LogLevel.Information, "Migrating the database to schema {Migration}")]
    public static partial void Migrating(ILogger logger, string migration);

    [LoggerMessage(
        2,
        LogLevel.Warning,
        "{Directory} is not on a local disk ({FileSystem}): "
            + "the embedded database is slower there, and only panels on this server may use it; PostgreSQL has neither limit"
    )]
    public static partial void NotOnALocalDisk(ILogger logger, string directory, string fileSystem);

    [LoggerMessage(3, LogLevel.Information, "Before version {Version} uses the database, it was copied to {File}")]
    public static partial void CopiedBeforeUpgrade(ILogger logger, string version, string file);

    [LoggerMessage(4, LogLevel.Warning, "The database was not copied to {Directory} before the upgrade, which keeps its schema: {Reason}")]
    public static partial void NotCopiedBeforeUpgrade(ILogger logger, string directory, string reason);

    [LoggerMessage(5, LogLevel.Warning, "The recovery key of a backup has no copy outside the database: {Reason}")]
    public static partial void KeyNotKept(ILogger logger, string reason);
}
