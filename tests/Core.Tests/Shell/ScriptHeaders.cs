namespace ClusterPanel.Core.Tests.Shell;

/// <summary>
/// Computes the lines <c>## Reads:</c> and <c>## Sets:</c> of script files. A file <em>needs</em> a variable that it uses and never
/// assigns. It lists that variable under Reads, unless a file that it includes assigns it. The file that assigns it lists it under Sets,
/// unless that is the includer. So no file needs an unlisted variable of a file that it includes.
/// </summary>
/// <remarks>
/// If a file both uses and assigns a variable, the text does not show whether the value also comes from another file. Such a variable may
/// be listed, but does not have to be.
/// </remarks>
internal sealed class ScriptHeaders
{
    private readonly Dictionary<string, ScriptFile> _files;
    private readonly List<ScriptFile[]> _scripts;
    private readonly ILookup<ScriptFile, string> _supplied;

    /// <param name="files">All script files.</param>
    /// <param name="scripts">What hosts receive. Only these texts show which files C# joins.</param>
    public ScriptHeaders(IEnumerable<ScriptFile> files, IEnumerable<string> scripts)
    {
        _files = files.ToDictionary(f => f.Name);
        _scripts = [.. scripts.Distinct().Select(script => _files.Values.Where(f => f.IsIn(script)).ToArray())];
        _supplied = (
            from script in _scripts
            from reader in script
            from variable in Needed(reader)
            from supplier in Suppliers(variable, reader, script)
            where !Included(supplier).Contains(reader)
            select (supplier, variable)
        ).ToLookup(s => s.supplier, s => s.variable);
    }

    /// <summary>For each file with a missing or stale name, the lines that its header should have.</summary>
    public IEnumerable<string> Corrections() =>
        from file in _files.Values
        let right = Lines(Reads(file), Sets(file))
        where right != Lines(file.Listed("Reads"), file.Listed("Sets"))
        orderby file.Name
        select right.Length == 0 ? $"{file.Name} shares no variables, so its header must list none.\n" : $"{file.Name} needs:\n{right}";

    private static string Lines(IEnumerable<string> reads, IEnumerable<string> sets) => Line("Reads", reads) + Line("Sets", sets);

    private static string Line(string label, IEnumerable<string> variables) =>
        variables.Distinct().Order(StringComparer.Ordinal).ToList() is [_, ..] sorted ? $"## {label}: ${string.Join(" $", sorted)}\n" : "";

    private static IEnumerable<string> Needed(ScriptFile file) => file.Variables.Used.Except(file.Variables.Assigned);

    private IEnumerable<string> Reads(ScriptFile file) =>
        Needed(file)
            .Except(Included(file).SelectMany(f => f.Variables.Assigned))
            .Concat(file.Listed("Reads").Where(v => UsesAndAssigns(file, v) && Neighbors(file).Any(n => n.Variables.Assigned.Contains(v))));

    private IEnumerable<string> Sets(ScriptFile file) =>
        _supplied[file]
            .Concat(file.Listed("Sets").Where(v => file.Variables.Assigned.Contains(v) && Neighbors(file).Any(n => UsesAndAssigns(n, v))));

    private static bool UsesAndAssigns(ScriptFile file, string variable) =>
        file.Variables.Used.Contains(variable) && file.Variables.Assigned.Contains(variable);

    // Unrelated files of a long script can have a variable of the same name, so only the nearest ones count.
    private List<ScriptFile> Suppliers(string variable, ScriptFile reader, ScriptFile[] script)
    {
        var includers = script.Where(f => Included(f).Contains(reader));
        IEnumerable<ScriptFile>[] byDistance = [Included(reader), includers.SelectMany(f => Included(f).Append(f)), script];
        return byDistance
            .Select(files => files.Where(f => !f.IsProgram && f.Variables.Assigned.Contains(variable)).ToList())
            .FirstOrDefault(files => files.Count > 0)
            ?? [];
    }

    private IEnumerable<ScriptFile> Included(ScriptFile file) =>
        file.Includes.Select(name => _files[name]).SelectMany(f => Included(f).Append(f));

    private IEnumerable<ScriptFile> Neighbors(ScriptFile file) =>
        _scripts.Where(script => script.Contains(file)).SelectMany(script => script).Where(f => f != file);
}
