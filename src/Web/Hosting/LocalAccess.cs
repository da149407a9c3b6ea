using ClusterPanel.Web.Accounts;

namespace ClusterPanel.Web.Hosting;

/// <summary>Offers the <see cref="TokenFile"/> while the panel has its port.</summary>
internal static partial class LocalAccess
{
    public static void Offer(WebApplication app, string dataDirectory)
    {
        var file = app.Services.GetRequiredService<TokenFile>();
        try
        {
            if (app.Urls.FirstOrDefault() is { } address)
            {
                file.Publish(dataDirectory, address);
                app.Lifetime.ApplicationStopping.Register(file.Dispose);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // With PostgreSQL, a panel works without a writable data directory.
            LogNotWritten(app.Logger, e.Message);
        }
    }

    [LoggerMessage(LogLevel.Warning, "The command line needs a login on this server, because its token file cannot be written: {Reason}")]
    private static partial void LogNotWritten(ILogger logger, string reason);
}
