using System;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace ClusterPanel.Infrastructure.Persistence.Migrations.Sqlite;

/// <inheritdoc />
public partial class _20270108214322_NamespaceGrants : Migration
{
    /// <inheritdoc />
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>(
            name: "Namespaces",
            table: "PersonalKubeconfigs",
            type: "TEXT",
            nullable: true);

        migrationBuilder.CreateTable(
            name: "NamespaceGrants",
            columns: table => new
            {
                ClusterId = table.Column<Guid>(type: "TEXT", nullable: false),
                UserId = table.Column<string>(type: "TEXT", nullable: false),
                Role = table.Column<string>(type: "TEXT", nullable: false),
                Namespaces = table.Column<string>(type: "TEXT", nullable: false)
            },
            constraints: table =>
            {
                table.PrimaryKey("PK_NamespaceGrants", x => new { x.ClusterId, x.UserId });
                table.ForeignKey(
                    name: "FK_NamespaceGrants_AspNetUsers_UserId",
                    column: x => x.UserId,
                    principalTable: "AspNetUsers",
                    principalColumn: "Id",
                    onDelete: ReferentialAction.Cascade);
                table.ForeignKey(
                    name: "FK_NamespaceGrants_Clusters_ClusterId",
                    column: x => x.ClusterId,
                    principalTable: "Clusters",
                    principalColumn: "Id",
                    onDelete: ReferentialAction.Cascade);
            });

        migrationBuilder.CreateIndex(
            name: "IX_NamespaceGrants_UserId",
            table: "NamespaceGrants",
            column: "UserId");
    }

    /// <inheritdoc />
    protected override void Down(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.DropTable(
            name: "NamespaceGrants");

        migrationBuilder.DropColumn(
            name: "Namespaces",
            table: "PersonalKubeconfigs");
    }
}
