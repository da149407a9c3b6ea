using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Packages;

internal static partial class Log
{
    [LoggerMessage(1, LogLevel.Information, "Registered the package {FileName}, Kubernetes {Version}.")]
    public static partial void Registered(ILogger logger, string fileName, string version);

    [LoggerMessage(2, LogLevel.Error, "The package {Path} named in the settings was not registered: {Reason}")]
    public static partial void NotRegistered(ILogger logger, string path, string reason);

    [LoggerMessage(10, LogLevel.Information, "Read the package {FileName} again, for the texts of its pod networks.")]
    public static partial void ReadAgain(ILogger logger, string fileName);

    [LoggerMessage(
        11,
        LogLevel.Warning,
        "The package {Path} was registered by an earlier version of the panel and could not be read again: {Reason}"
    )]
    public static partial void NotReadAgain(ILogger logger, string path, string reason);

    [LoggerMessage(12, LogLevel.Warning, "Packages of an earlier version of the panel were not read again; the next start retries.")]
    public static partial void UpkeepFailed(ILogger logger, Exception exception);

    [LoggerMessage(13, LogLevel.Warning, "Unused images were not deleted; the next round retries.")]
    public static partial void ImagesNotDeleted(ILogger logger, Exception exception);
}
