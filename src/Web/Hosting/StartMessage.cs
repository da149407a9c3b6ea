using ClusterPanel.Web.Accounts;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace ClusterPanel.Web.Hosting;

/// <summary>Messages on the terminal. They do not use the log, because its level and format depend on the settings.</summary>
internal static class StartMessage
{
    /// <summary>Writes the addresses, the SHA-256 of the panel's self-signed certificate, and the setup code if there is no user.</summary>
    public static async Task WriteAsync(WebApplication app, string? setupCode, EarlierPanel? earlier, string? certificate)
    {
        var addresses = app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()?.Addresses ?? [];
        await Console.Out.WriteLineAsync($"ClusterPanel is ready at {string.Join(" and ", addresses)}");
        if (certificate is not null)
        {
            await Console.Out.WriteLineAsync($"Certificate SHA-256: {certificate}");
            await Console.Out.WriteLineAsync(
                "The panel created this self-signed certificate. "
                    + "Compare its SHA-256 with the one in the browser before you enter a password."
            );
        }

        if (setupCode is not null)
        {
            await WriteSetupCodeAsync(setupCode, earlier);
        }

        await Console.Out.FlushAsync();
    }

    /// <summary>Writes a new setup code for a panel that runs already.</summary>
    public static async Task WriteSetupCodeAsync(string setupCode, EarlierPanel? earlier, IReadOnlyList<string> addresses)
    {
        await Console.Out.WriteLineAsync($"Address: {string.Join(" and ", addresses)}");
        await WriteSetupCodeAsync(setupCode, earlier);
    }

    /// <summary>Writes one sentence to standard error.</summary>
    /// <param name="sentence">What is wrong.</param>
    /// <param name="command">The command that failed, or null if the panel does not start.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> RefuseAsync(string sentence, string? command = null)
    {
        await Console.Error.WriteLineAsync($"{(command is null ? "ClusterPanel does not start" : $"{command} stopped")}: {sentence}");
        return 1;
    }

    private static async Task WriteSetupCodeAsync(string setupCode, EarlierPanel? earlier)
    {
        await Console.Out.WriteLineAsync($"Setup code: {setupCode}");
        await Console.Out.WriteLineAsync(
            "There are no users yet. Open the address and create the first administrator with this code. "
                + "It is valid until the panel restarts."
        );
        foreach (var line in earlier?.Lines() ?? [])
        {
            await Console.Out.WriteLineAsync(line);
        }
    }
}
