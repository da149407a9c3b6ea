using System.Globalization;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>The owner's application with one client: <c>lab/application</c>.</summary>
internal sealed class LabApplication(LabHosts lab, string client)
{
    private const string EntryPoints = "traefik.ingress.kubernetes.io/router.entrypoints";

    /// <summary>The clock of the requests, in seconds.</summary>
    public static double Now => double.Parse(File.ReadAllText("/proc/uptime").Split(' ')[0], CultureInfo.InvariantCulture);

    /// <summary>Returns when the requests of three seconds have succeeded.</summary>
    public static async Task<LabApplication> StartAsync(LabHosts lab, string client)
    {
        await RunAsync(lab, "h1", "start");
        await RunAsync(lab, "h1", $"client {client}");
        var application = new LabApplication(lab, client);
        await Poll.UntilAsync(
            async () => (await application.RequestsAsync(Now, 3)).TrueForAll(r => r.IsOk),
            "the application",
            TimeSpan.FromMinutes(2)
        );
        return application;
    }

    public static Task StartWithoutClientAsync(LabHosts lab) => RunAsync(lab, "h1", "start");

    /// <summary>Starts it without a client, and lets the cluster's gateway serve it.</summary>
    public static async Task PublishAsync(LabHosts lab)
    {
        await RunAsync(lab, "h1", "start");
        await lab.RunAsync(
            "h1",
            $"{Life.Kubectl} create ingress application --rule '/*=application:80' --annotation {EntryPoints}=web,websecure"
        );
    }

    /// <summary>Waits for the end of a period, and returns the requests that began in it, with their seconds since its start.</summary>
    public async Task<List<(double At, bool IsOk)>> RequestsAsync(double from, double seconds)
    {
        await Poll.UntilAsync(() => Task.FromResult(Now > from + seconds + 2), "the last request", TimeSpan.FromSeconds(seconds + 60));
        var requests = (await RunAsync(lab, client, "requests"))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split(' '))
            .Select(words => (At: double.Parse(words[0], CultureInfo.InvariantCulture) - from, IsOk: words[1] == "ok"))
            .Where(r => r.At >= 0 && r.At < seconds)
            .ToList();
        Assert.True(requests.Count >= 5 * seconds, $"The client has sent only {requests.Count} requests in {seconds} s.");
        return requests;
    }

    /// <summary>How far each failed request came. Without an address, its lookup has failed.</summary>
    public async Task<string> FailuresAsync() =>
        string.Join('\n', (await RunAsync(lab, client, "requests")).Split('\n').Where(l => l.Contains("failed", StringComparison.Ordinal)));

    private static async Task<string> RunAsync(LabHosts lab, string host, string command) =>
        await lab.RunAsync(
            host,
            $"bash -c \"$(cat)\" _ {command}",
            await File.ReadAllTextAsync(Path.Combine(Repository.Root, "lab", "application"), CancellationToken.None)
        );
}
