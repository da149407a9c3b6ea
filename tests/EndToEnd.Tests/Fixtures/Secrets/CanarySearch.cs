using System.Data.Common;
using System.Net;
using System.Text;
using System.Text.Json;
using Microsoft.Data.Sqlite;
using Microsoft.Playwright;
using Npgsql;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Searches for canaries in everything that a panel and its hosts leave behind.</summary>
internal sealed class CanarySearch(Canaries canaries)
{
    // Directories on a host that a secret can get to. The system's own programs are not among them.
    private const string Everywhere = "/etc /home /opt /root /run /srv /tmp /usr/local /var/lib/clusterpanel /var/log /var/spool /var/tmp";

    // kubeadm's files on its nodes may contain secrets. Copies of them, and snapshots of etcd, are readable only for root.
    private const string WhereTheyBelong = "^(/dev/shm|/etc/kubernetes|/root/.kube|/var/lib/clusterpanel/(certificates|snapshots))/";

    /// <summary>The places and secrets that were found.</summary>
    public List<string> Found { get; } = [];

    /// <summary>A text, and the same text without the boundaries between its reads.</summary>
    public void Text(string where, string text) => Found.AddRange(canaries.In(text).Select(c => $"{c} in {where}"));

    /// <summary>Every value in every table. Each column is one text, so that a secret that was split over rows is found.</summary>
    public async Task DatabaseAsync(string dataDirectory, string? connectionString)
    {
        await using DbConnection connection = connectionString is null
            ? new SqliteConnection($"Data Source={Path.Combine(dataDirectory, "clusterpanel.db")};Mode=ReadOnly")
            : new NpgsqlConnection(connectionString);
        await connection.OpenAsync();
        var tables = new List<string>();
        await foreach (
            var row in RowsAsync(
                connection,
                connectionString is null
                    ? "select name from sqlite_master where type = 'table'"
                    : "select tablename from pg_tables where schemaname = 'public'"
            )
        )
        {
            tables.Add((string)row[0]);
        }

        foreach (var table in tables)
        {
            var columns = new Dictionary<int, StringBuilder>();
            await foreach (var row in RowsAsync(connection, $"select * from \"{table}\""))
            {
                for (var i = 0; i < row.Length; i++)
                {
                    columns.TryAdd(i, new StringBuilder());
                    columns[i].Append(row[i] is byte[] bytes ? Encoding.Latin1.GetString(bytes) : row[i].ToString());
                }
            }

            foreach (var (column, text) in columns)
            {
                Text($"table {table}, column {column}", text.ToString());
            }
        }
    }

    /// <summary>The files of a folder, unchanged from the disk.</summary>
    public void Folder(string folder, params string[] but)
    {
        foreach (
            var file in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories).Where(f => !but.Contains(Path.GetFileName(f)))
        )
        {
            using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            using var reader = new StreamReader(stream, Encoding.Latin1);

            // A package and its downloads have a gigabyte.
            if (stream.Length < 1 << 20 || !file.StartsWith($"{folder}/packages/", StringComparison.Ordinal))
            {
                Text(file, reader.ReadToEnd());
            }
        }
    }

    /// <summary>Arguments and environments of processes, except for the example's client, which receives its token this way.</summary>
    public void Processes(IEnumerable<string> seen)
    {
        foreach (var process in seen.Where(p => !p.Contains("CLUSTERPANEL_TOKEN=", StringComparison.Ordinal)))
        {
            Text($"the process {process.Replace('\0', ' ')[..Math.Min(process.Length, 80)]}", process);
        }
    }

    /// <summary>
    /// Every GET in the API's document, for all objects. Only the response to the request for the kubeconfig may contain the kubeconfig.
    /// </summary>
    /// <param name="api">A client of an administrator.</param>
    /// <param name="node">The node to diagnose. Null skips the diagnosis, which would wait for each dead master.</param>
    /// <returns>The addresses and their status codes.</returns>
    public async Task<IReadOnlyList<(string Path, HttpStatusCode Status)>> ApiAsync(HttpClient api, string? node = null)
    {
        using var document = JsonDocument.Parse(await api.GetStringAsync("openapi/v1.json"));
        var package = await ListAsync("api/v1/packages") is [var first, ..] ? first : $"{Guid.Empty}";
        var answers = new List<(string, HttpStatusCode)>();
        foreach (
            var path in document
                .RootElement.GetProperty("paths")
                .EnumerateObject()
                .Where(p =>
                    p.Value.TryGetProperty("get", out var get)
                    && (node is not null || get.GetProperty("tags")[0].GetString() != "Diagnosis")
                )
                .Select(p =>
                    p.Name.Replace("{namespace}/{name}", "kube-system/etcd-h1", StringComparison.Ordinal)
                        .Replace("{name}", node, StringComparison.Ordinal)
                        .Replace("{log}", "kubelet", StringComparison.Ordinal)
                )
                .Append("/metrics")
                .Where(p => !p.EndsWith("/kubeconfig", StringComparison.Ordinal))
                // A package is compressed, and too large for a text.
                .Where(p => !p.EndsWith("/file", StringComparison.Ordinal) || p.Contains("/clusters/", StringComparison.Ordinal))
        )
        {
            var kind = path[..Math.Max(0, path.IndexOf("/{id}", StringComparison.Ordinal))].TrimStart('/');
            IEnumerable<string> all =
                kind.Length == 0
                    ? [path]
                    : (await ListAsync(kind)).Select(id =>
                        path.Replace("{id}", id, StringComparison.Ordinal).Replace("{packageId}", package, StringComparison.Ordinal)
                    );
            foreach (var one in all)
            {
                try
                {
                    // The list of packages in a folder needs the folder.
                    var query = one.EndsWith("/packages/files", StringComparison.Ordinal)
                        ? $"?path={Path.GetDirectoryName(Scenario.Simulator)}"
                        : "";
                    using var answer = await api.GetAsync(one.TrimStart('/') + query);
                    answers.Add((one, answer.StatusCode));
                    Text($"the answer of {one}", await answer.Content.ReadAsStringAsync());
                }
                catch (TaskCanceledException e)
                {
                    throw new TimeoutException($"{one} was not answered within {api.Timeout.TotalSeconds} seconds.", e);
                }
            }
        }

        return answers;

        async Task<IReadOnlyList<string>> ListAsync(string kind) =>
            [
                .. (await api.GetFromJsonAsync<JsonElement>(kind))
                    .GetProperty("items")
                    .EnumerateArray()
                    .Select(i => i.GetProperty("id").GetString()!),
            ];
    }

    /// <summary>Every page for signed-in users.</summary>
    /// <param name="browser">The browser of an administrator.</param>
    /// <param name="cluster">The cluster, for pages about one.</param>
    /// <param name="host">One of its masters, for pages about a host.</param>
    /// <param name="deployment">The deployment, for the page about one.</param>
    /// <param name="onPage">An additional action on each page. It receives the route.</param>
    public async Task PagesAsync(Browser browser, Guid cluster, Guid host, Guid deployment, Func<string, Task>? onPage = null)
    {
        // The simulator has no backups.
        var routes = PageRoutes.Of(cluster, host, deployment, Guid.Empty);
        Assert.True(routes.Count > 20, $"only {routes.Count} pages were found");
        foreach (var (route, path) in routes)
        {
            await browser.Page.GotoAsync(path);
            await Assertions.Expect(browser.Page.Locator("h1")).ToBeVisibleAsync();
            await Assertions.Expect(browser.Page.GetByText("Loading…")).ToHaveCountAsync(0);
            Text($"the page {route}", await browser.Page.ContentAsync());
            await (onPage?.Invoke(route) ?? Task.CompletedTask);
        }

        browser.AssertClean();
    }

    /// <summary>Files and journals of hosts that are on.</summary>
    public async Task HostsAsync(LabHosts lab, params string[] hosts) =>
        Found.AddRange((await Task.WhenAll(hosts.Select(h => HostAsync(lab, h)))).SelectMany(f => f));

    private async Task<IEnumerable<string>> HostAsync(LabHosts lab, string host)
    {
        var found = await lab.RunAsync(
            host,
            $$"""
            umask 077
            cat > /dev/shm/canaries
            grep -rlaF -D skip -f /dev/shm/canaries {{Everywhere}} 2>/dev/null | grep -vE '{{WhereTheyBelong}}' || [ $? = 1 ]
            journalctl --no-pager -o cat 2>/dev/null | grep -qaF -f /dev/shm/canaries && echo 'its journal'
            rm -f /dev/shm/canaries
            """,
            string.Join('\n', canaries.Patterns) + "\n"
        );
        return found.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(f => $"a canary on {host} in {f}");
    }

    private static async IAsyncEnumerable<object[]> RowsAsync(DbConnection connection, string query)
    {
        await using var command = connection.CreateCommand();
        command.CommandText = query;
        await using var reader = await command.ExecuteReaderAsync();
        while (await reader.ReadAsync())
        {
            var row = new object[reader.FieldCount];
            reader.GetValues(row);
            yield return row;
        }
    }
}
